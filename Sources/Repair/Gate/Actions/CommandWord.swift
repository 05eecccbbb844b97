package import ClusterModel
import Deployment
package import RESP

/// One word of a repair command: plain, or the name of a password that is looked up in memory when the step runs.
package enum CommandWord: Sendable, Hashable, Codable {
    case text(String)
    /// The password called `name` of a node, shown as `<shown>`.
    case secret(node: NodeName, name: String, shown: String)
    /// A password with a prefix, as ACL SETUSER takes it: `>password` adds it, `<password` removes it.
    case marked(String, node: NodeName, name: String, shown: String)
    /// All rules of an ACL user as a node lists them, hashes of passwords included: read when the step runs.
    case aclRules(node: NodeName, user: String)
    /// The hashes of the passwords that an ACL user has on a node: read when the step runs.
    case passwordHashes(node: NodeName, user: String)
    /// The code of a function library as a node has it: read when the step runs.
    case libraryCode(node: NodeName, library: String)

    /// The word as plans, journals and reports show it.
    package var shown: String {
        switch self {
        case .text(let text): text.isEmpty || text.contains(" ") ? "\"\(text)\"" : text
        case .secret(_, _, let shown): "<\(shown)>"
        case .marked(let sign, _, _, let shown): "\(sign)<\(shown)>"
        case .aclRules(let node, let user): "<ACL rules of \(user) on \(node)>"
        case .passwordHashes: "<current passwords>"
        case .libraryCode(let node, let library): "<code of \(library) on \(node)>"
        }
    }

    /// Returns the same word, with another label if it refers to a password.
    package func shown(as label: String) -> CommandWord {
        guard case .secret(let node, let name, _) = self else { return self }
        return .secret(node: node, name: name, shown: label)
    }

    /// Returns the same word, labelled with its source if it is a password that is copied from a node's setting.
    package func namingSource(as label: (NodeName) -> String) -> CommandWord {
        func source(_ node: NodeName, setting: String) -> String {
            if setting == SecretVault.givenPassword { return setting }
            return "\(setting == "requirepass" ? "password" : setting) of \(label(node))"
        }
        if isFromFile { return self }
        return switch self {
        case .secret(let node, let name, let shown) where !shown.hasPrefix("old "):
            .secret(node: node, name: name, shown: source(node, setting: name))
        case .marked(let sign, let node, let name, let shown) where !shown.hasPrefix("old "):
            .marked(sign, node: node, name: name, shown: source(node, setting: name))
        default: self
        }
    }

    /// The argument to send; nil if the password is unknown, or if the value must first be read from a node.
    package func argument(_ vault: SecretVault) -> RESPCommand.Argument? {
        switch self {
        case .text(let text): .text(text)
        case .secret(let node, let name, let shown):
            vault[node, name].map { .secret($0.reveal(), named: shown) }
        case .marked(let sign, let node, let name, let shown):
            vault[node, name].map { .secret(sign + $0.reveal(), named: "\(sign)\(shown)") }
        case .aclRules, .passwordHashes, .libraryCode: nil
        }
    }

    /// Whether the word stands for a password from one of the operator's files.
    package var isFromFile: Bool { secretName == SecretVault.newPassword || secretName == SecretVault.oldPassword }

    /// Whether the word is a rule of ACL SETUSER that removes commands, or one of the `reset` rules.
    var revokesPermissions: Bool {
        guard case .text(let rule) = self else { return false }
        return rule.hasPrefix("-") || rule.hasPrefix("reset")
    }

    /// Whether the word is a rule of ACL SETUSER that enables a user.
    var enablesUser: Bool { if case .aclRules = self { true } else { self == .text("on") } }

    /// The text; nil if the value is looked up later, or has a placeholder that the operator fills in.
    package var literal: String? {
        guard case .text(let text) = self, ShellLine.variables(in: text).isEmpty else { return nil }
        return text
    }

    var isSecret: Bool { secretName != nil }

    fileprivate var secretName: String? {
        switch self {
        case .secret(_, let name, _), .marked(_, _, let name, _): name
        default: nil
        }
    }

    /// The password with a prefix of ACL SETUSER: `>` adds it, and `<` removes it.
    package func marked(_ sign: String) -> CommandWord {
        guard case .secret(let node, let name, let shown) = self else { return self }
        return .marked(sign, node: node, name: name, shown: shown)
    }
}

extension SecretVault {
    /// The password that a word stands for; nil if that password is unknown.
    package subscript(word: CommandWord) -> Secret? {
        switch word {
        case .text(let text): Secret(text)
        case .secret(let node, let name, _), .marked(_, let node, let name, _): self[node, name]
        case .aclRules, .passwordHashes, .libraryCode: nil
        }
    }
}

extension ArraySlice<CommandWord> {
    package var shown: String { Array(self).shown }
}

extension [CommandWord] {
    /// Whether the command contains a password that was read from a node, and that a later run may not know.
    package var needsPassword: Bool { contains { if case .secret = $0 { !$0.isFromFile } else { false } } }

    /// Whether the command contains the password of `--old-password-file`.
    package var needsOldPasswordFile: Bool { contains { $0.secretName == SecretVault.oldPassword } }

    package static func plain(_ arguments: String...) -> Self { arguments.map { .text($0) } }

    package var shown: String { map(\.shown).joined(separator: " ") }

    /// The complete command, or nil if one of its passwords is unknown.
    package func command(_ vault: SecretVault) -> RESPCommand? {
        var arguments = compactMap { $0.argument(vault) }
        guard arguments.count == count, case .text(let name)? = first else { return nil }
        arguments.removeFirst()
        return RESPCommand(name, arguments: arguments)
    }
}

extension Server {
    /// The value of a password setting at the scan, for guards and undo: a reference to the secret, or empty text.
    package func previousPassword(of directive: String) -> CommandWord {
        isSet(directive) ? .secret(node: name, name: directive, shown: "old \(directive)") : .text("")
    }
}
