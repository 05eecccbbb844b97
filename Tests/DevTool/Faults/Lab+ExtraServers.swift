import ClusterModel
import Foundation
import Lab
import Platform
import RESP

extension Lab {
    /// Starts one more empty server of the same kind, with lines of its own in its config file.
    func startExtra(lines: [String] = []) async throws -> LabMember {
        var record = try LabRecord.read(directory)
        let taken = Set(ports.all + (record.extras ?? []))
        let first = (taken.max() ?? 9006) + 1
        let free = (first..<min(first + 200, 55_000)).first {
            PortCheck.isFree($0) && PortCheck.isFree($0 + LabPorts.busOffset)
        }
        guard let port = free else { throw LabError.portInUse(port: first, holder: nil) }
        record.extras = (record.extras ?? []) + [port]
        try record.write(directory)
        try LabFile.makeDirectory(directory.node(port))
        let addedLines = try await addressLines(port) + accessLines + lines
        try LabFile.write(
            NodeConfig.text(port: port, server: record.server) + addedLines.map { $0 + "\n" }.joined(),
            to: directory.config(port)
        )
        try await launch(port)
        try await waitForAnswers([port])
        let id = try? await send([RESPCommand("CLUSTER", "MYID")], to: port).first?.string
        // A standalone server has no node ID, and this placeholder is never used.
        let none = String(repeating: "0", count: 40)
        guard let node = NodeID(id ?? none) ?? NodeID(none) else {
            throw LabError.noAnswer(node: endpoint(port), detail: "CLUSTER MYID returned no node ID")
        }
        return LabMember(
            port: port,
            endpoint: endpoint(port),
            id: node,
            isMaster: true,
            masterID: nil,
            slots: SlotSet()
        )
    }

    /// The passwords and users in the config file of the first server, which a new server needs too.
    private var accessLines: [String] {
        let text = ports.all.first.flatMap { try? String(contentsOfFile: directory.config($0), encoding: .utf8) }
        return (text ?? "").split(separator: "\n").map(String.init).filter { line in
            ["requirepass ", "masterauth ", "user "].contains(where: line.hasPrefix)
        }
    }

    /// The lines that move a server to its own address in the lab's network; empty for a lab on 127.0.0.1.
    func addressLines(_ port: Int) async throws -> [String] {
        guard record.network != nil else { return [] }
        let address = endpoint(port)
        let lines = ["port \(address.port)", "bind \(address.host)", "protected-mode no"]
        // Before 7.0, a server connects from its first bind address, and does not know the directive.
        let version = try await ExternalProgram.shell(#""$1" --version"#, arguments: [record.server]).run().text
        return version.contains(" v=6.") ? lines : lines + ["bind-source-addr \(address.host)"]
    }

    /// Starts a node with a different binary than the lab's own, as an upgrade does.
    func launch(_ port: Int, with executable: String) async throws {
        _ = try await ServerLauncher.start(executable, directory: directory.node(port))
        try await waitForAnswers([port])
    }
}
