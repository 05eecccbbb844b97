import ClusterModel
import Gate
import RESP

/// Builds the command of a step, whose plan has only placeholders for passwords, ACL rules and library code.
struct CommandResolver: Sendable {
    /// A scan reads settings as text, in which this character replaces the bytes that are not UTF-8.
    private static let replacementCharacter = "\u{FFFD}"

    let connections: RepairConnections

    /// Fills in the placeholders; throws if a value is unknown, or would not be sent exactly as the server had it.
    func command(for words: [CommandWord]) async throws(RepairError) -> RESPCommand {
        let vault = await connections.vault
        for word in words {
            guard let value = word.argument(vault)?.bytes else { continue }
            if value.contains(Self.replacementCharacter.utf8) { throw .step(.valueNotUTF8(words)) }
        }
        if let command = words.command(vault) { return command }

        // Some values have to be read from a node first, or a password is unknown.
        guard case .text(let name)? = words.first else { throw .step(.notACommand(words)) }
        var arguments: [RESPCommand.Argument] = []
        for word in words.dropFirst() {
            switch word {
            case .text, .secret, .marked:
                guard let argument = word.argument(vault) else { throw .step(.unknownPassword(words)) }
                arguments.append(argument)
            case .libraryCode(let node, let library):
                arguments.append(.bytes(try await code(of: library, at: node)))
            case .aclRules(let node, let user):
                arguments += try await aclRules(of: user, at: node)
            case .passwordHashes(let node, let user):
                let rules = try await aclRules(of: user, at: node)
                // In ACL LIST, the hash of a password begins with "#".
                arguments += rules.filter { $0.bytes.first == UInt8(ascii: "#") }
            }
        }
        return RESPCommand(name, arguments: arguments)
    }

    private func code(of library: String, at node: NodeName) async throws(RepairError) -> [UInt8] {
        let query = RESPCommand("FUNCTION", "LIST", "LIBRARYNAME", .text(library), "WITHCODE")
        let reply = try await connections.send(query, to: node)
        guard let code = reply.array?.first?["library_code"]?.bytes else {
            throw .node(.unreadableLibrary(node, library: library, reply: reply.error))
        }
        return code
    }

    /// The rules after `user NAME` in ACL LIST; they hold hashes of passwords, so all of them are secret.
    private func aclRules(of user: String, at node: NodeName) async throws(RepairError) -> [RESPCommand.Argument] {
        let reply = try await connections.send(RESPCommand("ACL", "LIST"), to: node)
        guard let lines = reply.array?.compactMap(\.string) else {
            throw .node(.queryFailed(node, command: "ACL LIST", reply: reply.error))
        }
        let prefix = "user \(user) "
        guard let line = lines.first(where: { $0.hasPrefix(prefix) }) else {
            throw .node(.missingUser(node, user: user))
        }
        return Self.splitRules(line.dropFirst(prefix.count)).map { rule in .secret(rule, named: "rule") }
    }

    /// Splits ACL rules at spaces, except within the parentheses of a selector.
    private static func splitRules(_ text: Substring) -> [String] {
        var rules: [String] = []
        var openParentheses = 0
        for part in text.split(separator: " ") {
            if openParentheses > 0 {
                rules[rules.count - 1] += " " + part
            } else {
                rules.append(String(part))
            }
            openParentheses += part.count { $0 == "(" }
            openParentheses -= part.count { $0 == ")" }
        }
        return rules
    }
}
