import ClusterModel
import Foundation
import RESP
import RepairPlanning

/// Saves single entries of a running server in its config file, where CONFIG REWRITE would also save a password.
struct EntryWriter {
    /// The number of arguments on each line, for the settings whose value has several; `bind` has any number.
    private static let argumentsPerLine = [
        "save": 2, "client-output-buffer-limit": 4, "oom-score-adj-values": 3, "bind": Int.max,
    ]

    let node: NodeName
    let connections: RepairConnections

    /// Replaces the lines of these entries with their running values.
    func save(_ entries: [ConfigEntry], backupSuffix: String) async throws(RepairError) {
        let path = try await connections.info("server", of: node)["config_file"] ?? ""
        let shell = try await connections.shell(at: node)
        let old = try await shell.contents(of: path)
        var new = old
        for entry in Set(entries.map(\.line)).sorted() {
            switch entry {
            case .role: new = FileEditor.settingRole(in: new, master: try await connections.master(of: node))
            case .setting(let name): new = try await saving(setting: name, in: new)
            case .user(let name, _): new = try await saving(user: name, in: new)
            }
        }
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
        let value = try await value(of: name)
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
        return Self.appending(lines, to: Data(file.removing(name).bytes))
    }

    private func saving(user name: String, in contents: Data) async throws(RepairError) -> Data {
        // A server does not start with users in both files.
        guard try await value(of: "aclfile").isEmpty else { return contents }
        let reply = try await connections.send(RESPCommand("ACL", "LIST"), to: node)
        guard let running = reply.array?.compactMap(\.string) else {
            throw .node(.queryFailed(node, command: "ACL LIST", reply: reply.error))
        }
        let others = contents.split(separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false).filter {
            ACLRules(String(decoding: $0, as: UTF8.self))?.user != name
        }
        let own = running.filter { ACLRules($0)?.user == name }
        return Self.appending(own, to: Data(others.joined(separator: [UInt8(ascii: "\n")])))
    }

    private func value(of name: String) async throws(RepairError) -> String {
        let reply = try await connections.send(RESPCommand("CONFIG", "GET", .text(name)), to: node)
        guard let value = reply[name]?.string else {
            throw .node(.queryFailed(node, command: "CONFIG GET \(name)", reply: reply.error))
        }
        return value
    }

    private static func appending(_ lines: [String], to contents: Data) -> Data {
        let isOpen = contents.last.map { $0 != UInt8(ascii: "\n") } ?? false
        return contents + Data(((isOpen ? "\n" : "") + lines.map { $0 + "\n" }.joined()).utf8)
    }
}
