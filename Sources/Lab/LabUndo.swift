import Foundation
import RESP

/// An undo record: a command to send to a node, or the original contents of a file.
struct LabUndo: Codable, Sendable, Equatable {
    var port: Int
    var argv: [String] = []
    /// Name and text of a file in the node's directory; the node is restarted with it.
    var file: String?
    var text: String?

    private enum CodingKeys: String, CodingKey {
        case port, file, text
        case argv = "words"
    }
}

extension Lab {
    private var undoPath: String { directory.path + "/undo.json" }

    private func undoRecords() throws(LabError) -> [LabUndo] {
        try LabFile.read(json: [LabUndo].self, from: undoPath) ?? []
    }

    /// Records a command that `lab heal` sends to the node on this port.
    package func recordUndo(port: Int, argv: [String]) throws(LabError) {
        try recordUndo(LabUndo(port: port, argv: argv))
    }

    /// Only the first state of each item is kept.
    private func recordUndo(_ undo: LabUndo) throws(LabError) {
        var all = try undoRecords()
        let isKnown = all.contains {
            $0.port == undo.port && $0.file == undo.file && $0.argv.dropLast() == undo.argv.dropLast()
        }
        guard !isKnown else { return }
        all.append(undo)
        try LabFile.write(json: all, to: undoPath)
    }

    /// Keeps the text of a file, to put it back later.
    package func backUpFile(_ port: Int, name: String) throws(LabError) {
        guard let data = FileManager.default.contents(atPath: directory.node(port) + "/" + name) else { return }
        try recordUndo(LabUndo(port: port, file: name, text: String(decoding: data, as: UTF8.self)))
    }

    func forgetUndo() throws(LabError) { try LabFile.remove(undoPath) }

    /// Restores settings and files, and starts or resumes all servers.
    ///
    /// - Returns: One report line for each action.
    package func heal() async throws -> [String] {
        var lines: [String] = []
        let extras = extraPorts
        try await stop(extras)
        try removeExtras()
        lines += extras.map { "\(endpoint($0))  removed" }
        for port in ports.all where process(port)?.isFrozen == true {
            signal(SIGCONT, port: port)
            lines.append("\(endpoint(port))  resumed (kill -CONT)")
        }
        lines += try await runUndo()
        return lines + (try await Lab.start(in: directory)).started.map { "\(endpoint($0))  started" }
    }

    /// Applies the undo records: first files and restarts, then commands.
    ///
    /// - Returns: One report line for each record.
    private func runUndo() async throws -> [String] {
        let all = try undoRecords()
        var lines: [String] = []
        let files = all.filter { $0.file != nil }
        if !files.isEmpty {
            try await stop(Array(Set(files.map(\.port))))
            for undo in files.reversed() {
                guard let file = undo.file, let text = undo.text else { continue }
                try LabFile.write(text, to: directory.node(undo.port) + "/" + file)
                lines.append("\(endpoint(undo.port))  \(file) restored, restart")
            }
            for port in Set(files.map(\.port)).sorted() { try await launch(port) }
            try await waitForAnswers(Set(files.map(\.port)).sorted())
        }
        for undo in all.reversed() where !undo.argv.isEmpty {
            let command = RESPCommand(undo.argv[0], arguments: undo.argv.dropFirst().map { .text($0) })
            let reply = try? await send([command], to: undo.port).first
            let outcome = reply.map { $0.error.map { ": \($0)" } ?? "" } ?? ": no response"
            lines.append("\(endpoint(undo.port))  \(command)\(outcome)")
        }
        try forgetUndo()
        return lines
    }
}
