import ClusterModel
import Derivations
import Facts
import Foundation
import MachineAccess
import Nodes
import RESP
import RepairPlanning

/// Work on the machines of nodes.
extension RepairConnections {
    /// How long to wait for a server; one that is still loading its data by then counts as started.
    private static let startupTimeout: Duration = .seconds(60)
    /// A server that still refuses connections this long after starting has exited.
    private static let noReplyTimeout: Duration = .seconds(3)

    func execute(_ work: MachineWork, at node: String) async throws(RepairError) {
        switch work {
        case .edit(let step, let backup):
            let old = try await file(step.file, at: node)
            let new = try edited(old, step: step)
            guard new != old, let backup else { return }
            try await shellCommand(.replace(step.file, keeping: backup, with: new), at: node)
        case .restore(let step, let backup):
            // Without a backup the file was not touched either.
            guard let old = try await fileIfPresent(backup, at: node) else { return }
            guard try await file(step.file, at: node) == edited(old, step: step) else {
                throw RepairError("\(step.file) has since changed; compare it with \(backup) and decide")
            }
            try await shellCommand(.restore(step.file, from: backup), at: node)
        case .start(let server):
            // Without systemd the program is only our guess.
            if server.unit == nil, let version = server.version {
                try await shellCommand(.require(version, of: server.program, as: server.user), at: node)
            }
            let answer = try await call([ShellCommand.start(server)], at: node)[0]
            if await waitForStartup(of: node) { return }
            let reason = await exitReason(of: server, output: answer.text, at: node)
            throw RepairError("it does not come up: \(reason)")
        case .stop(let server):
            if let unit = server.unit { return try await shellCommand(.stop(unit: unit), at: node) }
            let reply = try await send(RESPCommand("INFO", "server"), to: node)
            guard let process = reply.string.flatMap({ InfoText($0).integer("process_id") }) else {
                throw RepairError("\(node) does not report its process")
            }
            try await shellCommand(.stop(process: process), at: node)
        }
    }

    /// Copies the data files of a stopped node into a folder beside them.
    func save(_ copy: DataCopy, as name: String, program: String?) async throws(RepairError) -> SavedCopy {
        let files = copy.place == .aof ? copy.files.aof : [copy.files.rdb].compactMap(\.self)
        let main = files.first { ["aof-manifest", "aof", "rdb"].contains($0.kind) }
        guard let main, let rdb = copy.files.facts.first(where: { $0.kind == "rdb" }) else {
            throw RepairError("its files are not known")
        }
        let folder = URL(fileURLWithPath: rdb.path).deletingLastPathComponent().appending(path: "rcdoctor-copy-\(name)")
            .path
        let file = URL(fileURLWithPath: main.path).lastPathComponent
        let config =
            switch main.kind {
            case "rdb": "dbfilename \"\(file)\"\n"
            case "aof": "appendonly yes\nappendfilename \"\(file)\"\n"
            default: "appendonly yes\nappenddirname aof\nappendfilename \"\(file.dropLast(".manifest".count))\"\n"
            }
        let bytes = copy.bytes ?? 0
        try await shellCommand(.save(files.map(\.path), bytes: bytes, to: folder, config: config), at: copy.node)
        return SavedCopy(node: copy.node, path: folder, bytes: bytes, keys: nil, program: program ?? "redis-server")
    }

    // MARK: - Shell commands

    private func call(_ calls: [any ShellCall], at node: String) async throws(RepairError) -> [ShellAnswer] {
        guard let machines = nodesHere.contains(node) ? .here : access.machines else {
            throw RepairError("this is done on the machine of \(node). Say how to reach it: --ssh or --via COMMAND")
        }
        guard let endpoint = endpoints[node] ?? Endpoint(node) else {
            throw RepairError("\(node) is not an address. Write HOST:PORT.")
        }
        do {
            return try await machines.call(
                calls,
                functions: ShellCommand.functions,
                at: endpoint,
                routes: access.routes,
                within: .seconds(120)
            )
        } catch {
            throw RepairError("the machine of \(node): \(error)", mayHaveSideEffects: true)
        }
    }

    private func shellCommand(_ shellCommand: ShellCommand, at node: String) async throws(RepairError) {
        let answer = try await call([shellCommand], at: node)[0]
        guard answer.status != 0 else { return }
        let lastLine = answer.text.split(whereSeparator: \.isNewline).last.map(String.init)
        throw RepairError("the machine of \(node) refuses: \(lastLine ?? "no reason given")")
    }

    private func file(_ path: String, at node: String) async throws(RepairError) -> String {
        guard let text = try await fileIfPresent(path, at: node) else {
            throw RepairError("\(path) can't be read on the machine of \(node)")
        }
        return text
    }

    /// Nil only if the machine says that there is no such file.
    private func fileIfPresent(_ path: String, at node: String) async throws(RepairError) -> String? {
        let answer = try await call([ShellQuery.file(path)], at: node)[0]
        if answer.status != 0, answer.text.contains("No such file or directory") { return nil }
        guard answer.status == 0, let text = String(bytes: answer.bytes, encoding: .utf8) else {
            throw RepairError("\(path) can't be read on the machine of \(node)")
        }
        return text
    }

    private nonisolated func edited(_ text: String, step: FileStep) throws(RepairError) -> String {
        do {
            return String(decoding: try FileEditor.edited(Data(text.utf8), step: step), as: UTF8.self)
        } catch {
            throw RepairError("\(error)")
        }
    }

    // MARK: - Starting

    private func waitForStartup(of node: String) async -> Bool {
        let deadline = ContinuousClock.now + Self.startupTimeout
        var lastReplyTime = ContinuousClock.now
        while ContinuousClock.now < deadline {
            if let reply = try? await send(RESPCommand("PING"), to: node, within: .seconds(1)) {
                if reply.error?.code != "LOADING" { return true }
                lastReplyTime = .now
            }
            if ContinuousClock.now - lastReplyTime > Self.noReplyTimeout { return false }
            // Unstructured, so that Ctrl-C does not end the wait.
            await Task { try? await Task.sleep(for: .milliseconds(100)) }.value
        }
        return true
    }

    /// Why a server exited: from its startup output, its log, or its unit's journal.
    private func exitReason(of server: ServerStart, output said: String, at node: String) async -> String {
        var queries: [ShellQuery] = []
        if let log = server.log { queries.append(.end(of: log, count: 64 << 10)) }
        if let unit = server.unit { queries.append(.journal(of: unit)) }
        let answers = (try? await call(queries, at: node)) ?? []
        for text in [said] + answers.filter({ $0.status == 0 }).map(\.text) {
            let summary = LogSummary(text, isTail: true)
            let start = summary[.started]?.line ?? 0
            let last = summary.events.last { $0.line >= start && Self.fatalEvents.contains($0.kind) }
            if let last = last ?? summary[.lastWord] { return last.text }
        }
        return "it does not say why" + (server.log.map { ". Its log is \($0)" } ?? "")
    }

    private static let fatalEvents: Set<LogEventKind> = [
        .crash, .outOfMemory, .configFileError, .aclError, .moduleError, .portTooHigh, .portInUse, .listenFailed,
        .nodesConfCorrupt, .nodesConfInUse, .nodesConfUnwritable, .rdbCorrupt, .aofCorrupt, .diskFull,
    ]
}
