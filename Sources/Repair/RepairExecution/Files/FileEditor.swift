import ClusterModel
import Deployment
import Foundation
import Gate

/// Applies a step to the contents of a file, leaving all other bytes unchanged.
enum FileEditor {
    /// - Parameter source: the contents of the file that the step copies from, if any.
    static func edited(_ old: Data, step: FileStep, source: Data) throws -> Data {
        switch step.edit {
        case .rename(let line, let from, let to):
            guard let data = renamed(old, line: line, from: from, to: to) else {
                throw JournalError(
                    "\(step.file):\(line) no longer contains the directive \(from). The file was not changed."
                )
            }
            return data
        case .commentOut(let line):
            guard let data = commentingOut(line: line, in: old) else {
                throw JournalError("\(step.file):\(line) is no longer plain text. The file was not changed.")
            }
            return data
        case .set(let name, let value):
            return Data(ConfigFile(bytes: old).setting(name, to: value).bytes)
        case .copySecret(let name, let from, let place):
            let sourceFile = ConfigFile(bytes: source)
            guard let secret = sourceFile.value(of: from)?.secret, !secret.isEmpty else {
                throw JournalError("\(place) no longer sets \(from). Nothing was changed in \(step.file).")
            }
            if from == "requirepass", defaultUser(in: source)?.accepts(secret) == false {
                throw JournalError(
                    "the 'user default' line in \(place) overrides requirepass with another password. Manually "
                        + "set \(name) in \(step.file) to the password of the default user."
                )
            }
            let base = name == "requirepass" ? withoutOpenDefaultUser(old) : old
            return Data(ConfigFile(bytes: base).setting(name, toValueOf: from, in: sourceFile).bytes)
        case .startAsReplica(let master):
            return settingRole(in: old, master: master.endpoint)
        case .startAsMaster:
            return settingRole(in: old, master: nil)
        case .rebuild(let peer, let nodeID):
            let text = String(decoding: source, as: UTF8.self)
            return Data(try NodesConfRebuild(peer: text, peerFile: peer).text(forNodeID: nodeID).utf8)
        }
    }

    /// The file of a server that replicates from `master`, or of a master if that is nil.
    static func settingRole(in old: Data, master: Endpoint?) -> Data {
        let rest = ConfigFile(bytes: old).removing("replicaof")
        guard let master else { return Data(rest.bytes) }
        // At the end, the line overrides included files.
        return Data(rest.setting("replicaof", to: [master.host, String(master.port)]).bytes)
    }

    private static func defaultUser(in config: Data) -> ACLRules? {
        let lines = String(decoding: config, as: UTF8.self).split(whereSeparator: \.isNewline)
        return lines.compactMap { ACLRules(String($0)) }.last { $0.user == "default" }
    }

    /// Comments out the unrestricted default user that CONFIG REWRITE writes, because it overrides requirepass.
    static func withoutOpenDefaultUser(_ old: Data) -> Data {
        let lines = old.split(separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false).map { line in
            let tokens = String(decoding: line, as: UTF8.self).split(separator: " ")
                .filter { !["sanitize-payload", "alldbs", "&*"].contains($0) }
            return tokens == ["user", "default", "on", "nopass", "~*", "+@all"] ? Data("# ".utf8) + line : line
        }
        return Data(lines.joined(separator: [UInt8(ascii: "\n")]))
    }

    private static func commentingOut(line: Int, in old: Data) -> Data? {
        var lines = old.split(separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false)
        guard lines.indices.contains(line - 1) else { return nil }
        // An interrupted repair may have changed the line already.
        if lines[line - 1].first == UInt8(ascii: "#") { return old }
        let file = ConfigFile(bytes: old)
        guard file.directives.contains(where: { $0.line == line && file.isProse($0) }) else { return nil }
        lines[line - 1] = Data("# ".utf8) + lines[line - 1]
        return Data(lines.joined(separator: [UInt8(ascii: "\n")]))
    }

    private static func renamed(_ old: Data, line: Int, from: String, to: String) -> Data? {
        var lines = Array(old).split(separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false).map(Array.init)
        guard lines.indices.contains(line - 1) else { return nil }
        let text = String(decoding: lines[line - 1], as: UTF8.self)
        let start = text.prefix { $0 == " " || $0 == "\t" }
        let name = text.dropFirst(start.count).prefix { !$0.isWhitespace }
        // An interrupted repair may have renamed the directive already.
        if name.lowercased() == to.lowercased() { return old }
        guard name.lowercased() == from.lowercased() else { return nil }
        // The rest of the line need not be UTF-8.
        let offset = start.utf8.count
        lines[line - 1].replaceSubrange(offset..<offset + name.utf8.count, with: to.utf8)
        return Data(lines.joined(separator: [UInt8(ascii: "\n")]))
    }
}
