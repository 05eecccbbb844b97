import ClusterModel
import Deployment
import Foundation
import Platform
import RESP

/// Saves single entries of a running server in its files.
///
/// It replaces a rewrite that would also save a password of the command line, or would widen the mode of a private file.
struct EntryWriter {
    /// The number of arguments on each line, for the settings whose value has several; `bind` has any number.
    private static let argumentsPerLine = [
        "save": 2, "client-output-buffer-limit": 4, "oom-score-adj-values": 3, "bind": Int.max,
    ]

    let node: NodeName
    let connections: RepairConnections

    /// Replaces the lines of these entries with their running values.
    func save(_ entries: [ConfigEntry], backupSuffix: String) async throws(RepairError) {
        let info = try await connections.info("server", of: node)
        let path = info["config_file"] ?? ""
        // A cluster node saves its role in nodes.conf, and does not start with a replicaof line.
        let isClusterNode = (info["server_mode"] ?? info["redis_mode"]) == "cluster"
        try await edit(path, backupSuffix: backupSuffix) { old throws(RepairError) in
            var new = old
            for entry in Set(entries.map(\.line)).sorted() {
                switch entry {
                case .role where isClusterNode: break
                case .role: new = FileEditor.settingRole(in: new, master: try await connections.master(of: node))
                case .setting(let name): new = try await saving(setting: name, in: new)
                case .user(let name, _): new = try await saving(user: name, in: new)
                }
            }
            return new
        }
    }

    /// Writes all users to the ACL file, as ACL SAVE does.
    func saveACLFile(backupSuffix: String) async throws(RepairError) {
        let path = FilePath.absolute(try await value(of: "aclfile"), in: try await value(of: "dir"))
        try await edit(path, backupSuffix: backupSuffix) { _ throws(RepairError) in
            Self.appending(try await aclLines(), to: Data())
        }
    }

    private func edit(_ path: String, backupSuffix: String, change: (Data) async throws(RepairError) -> Data)
        async throws(RepairError)
    {
        let shell = try await connections.shell(at: node)
        let old = try await shell.contents(of: path)
        let new = try await change(old)
        guard new != old else { return }
        let backup = "\(path).before-\(backupSuffix)"
        try await shell.run(.replace(path, from: old, to: new, backup: backup))
        // As after CONFIG REWRITE, an undo saves the former running values.
        try await shell.run(.discard(backup: backup))
    }

    private func saving(setting name: String, in contents: Data) async throws(RepairError) -> Data {
        // Only the oldest name of a setting is valid for every server.
        let synonyms = ConfigName.synonyms(of: name)
        let name = synonyms[0]
        // A plan also permits the change of names that only a finding or another version has.
        guard let value = try await optionalValue(of: name) else { return contents }
        let file = synonyms.dropFirst().reduce(ConfigFile(bytes: contents)) { $0.removing($1) }
        guard let count = Self.argumentsPerLine[name], !value.isEmpty else {
            let base = name == "requirepass" ? ConfigFile(bytes: FileEditor.withoutOpenDefaultUser(contents)) : file
            return Data((name == "save" ? base.removing(name) : base).setting(name, to: value).bytes)
        }
        var words = value.split(separator: " ")[...]
        var lines: [String] = []
        while !words.isEmpty {
            lines.append(([name[...]] + words.prefix(count)).joined(separator: " "))
            words = words.dropFirst(count)
        }
        return Self.appending(lines.map { Array($0.utf8) }, to: Data(file.removing(name).bytes))
    }

    private func saving(user name: String, in contents: Data) async throws(RepairError) -> Data {
        // A server does not start with users in both files.
        guard try await value(of: "aclfile").isEmpty else { return contents }
        let running = try await aclLines()
        let others = contents.split(separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false).filter {
            // A config file may quote the name.
            ConfigFile(bytes: $0).value(of: "user")?.secret?.reveal().split(separator: " ").first != name[...]
        }
        let own = running.filter { ACLRules(String(decoding: $0, as: UTF8.self))?.user == name }
        return Self.appending(own, to: Data(others.joined(separator: [UInt8(ascii: "\n")])))
    }

    /// As bytes, because a key pattern need not be UTF-8.
    private func aclLines() async throws(RepairError) -> [[UInt8]] {
        let reply = try await connections.send(RESPCommand("ACL", "LIST"), to: node)
        guard let lines = reply.array?.compactMap(\.bytes) else {
            throw .node(.queryFailed(node, command: "ACL LIST", reply: reply.error))
        }
        return lines
    }

    private func value(of name: String) async throws(RepairError) -> String {
        guard let value = try await optionalValue(of: name) else {
            throw .node(.queryFailed(node, command: "CONFIG GET \(name)", reply: nil))
        }
        return value
    }

    /// Nil if the server has no such setting.
    private func optionalValue(of name: String) async throws(RepairError) -> String? {
        let reply = try await connections.send(RESPCommand("CONFIG", "GET", .text(name)), to: node)
        if let error = reply.error { throw .node(.queryFailed(node, command: "CONFIG GET \(name)", reply: error)) }
        return reply[name]?.string
    }

    private static func appending(_ lines: [[UInt8]], to contents: Data) -> Data {
        let newline = UInt8(ascii: "\n")
        let isOpen = contents.last.map { $0 != newline } ?? false
        return contents + Data((isOpen ? [newline] : []) + lines.flatMap { $0 + [newline] })
    }
}
