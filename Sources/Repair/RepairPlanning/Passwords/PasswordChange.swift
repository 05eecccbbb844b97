import ClusterModel
import Deployment
import Diagnosis
import Examination
import Gate
import Localization
import RuleFormat

/// The steps that move servers, replicas and Sentinels to one password of one user.
///
/// Each method plans only what the running nodes lack. No link breaks if the steps run in this order:
/// ``accept(on:)``, ``send(from:)`` and ``update(_:)``, ``require(on:)``, ``retire(_:on:)``.
struct PasswordChange {
    /// The passwords that are removed.
    enum Retired {
        case only(CommandWord)
        /// All but the new password; rcdoctor may know them only by their hashes.
        case allOthers
    }

    let user: String
    /// The reference to the new password; empty text if replicas must send none.
    let word: CommandWord
    let origin: StepOrigin
    let finding: String
    let examination: Examination
    /// The password that an undo restores; nil if the operator can't supply it, as for `fix --undo`.
    var oldWord: CommandWord?
    /// Whether replicas and Sentinels must name the default user, because some servers require no password yet.
    ///
    /// Such a server rejects `AUTH password`, and accepts `AUTH default password` (Redis 6.2.6 to 8.8.0, Valkey 9.1.0).
    var namesDefaultUser = false

    var password: Secret { examination.vault[word] ?? Secret("") }

    /// The hashes of the user's passwords on a server, without the new one.
    func otherHashes(on server: Server) -> Set<Secret> {
        server.passwordHashes(of: user).subtracting([ACLRules.hash(of: password)])
    }

    /// The condition that a new connection can authenticate with the new password.
    func acceptance(at server: NodeName) -> Condition {
        Condition(server, kind: .acceptsLogin(user: user, password: word))
    }

    // MARK: - Stages

    /// Adds the password on the servers that require another one; CONFIG SET requirepass would replace that one.
    func accept(on servers: [Server]) -> [RepairStep] {
        servers.filter { $0.hasACL && !$0.isOpen(to: user) && !$0.hasPassword(password, for: user) }.map { server in
            var step = step(
                on: server.name,
                title: "accept both the old and the new password",
                action: .setUser(user, rules: [word.marked(">")])
            )
            step.verification.checks = [acceptance(at: server.name)]
            if oldWord != nil { step.undo = Undo(.setUser(user, rules: [word.marked("<")])) }
            return step
        }
    }

    /// Sets masteruser and masterauth; masteruser has no effect while masterauth is empty.
    func send(from servers: [Server]) -> [RepairStep] {
        let unnamed = servers.filter { (user != "default" || namesDefaultUser) && $0.masterUser != user }
        let naming = unnamed.map { server in
            var step = step(
                on: server.name,
                title: "set masteruser to the user that masterauth belongs to",
                action: .set("masteruser", .text(user))
            )
            step.undo = Undo(.set("masteruser", .text(server.masterUser ?? "")))
            return step
        }
        let outdated = servers.filter { examination.vault[$0.name, "masterauth"] != password }
        let title = "set the password that the node uses to authenticate to its master"
        return naming + outdated.map { set("masterauth", on: $0, title: title) }
    }

    /// Sets auth-pass on each Sentinel, which saves the value by itself, and does not pass it on to its peers.
    func update(_ sentinels: [Copies.Sentinel]) -> [RepairStep] {
        let naming = (namesDefaultUser && user == "default" ? sentinels : []).map { sentinel in
            var step = step(
                on: sentinel.node,
                title: "set auth-user to the user that auth-pass belongs to",
                action: .sentinelSet(group: sentinel.group, name: "auth-user", .text(user))
            )
            step.undo = Undo(.sentinelSet(group: sentinel.group, name: "auth-user", .text("")))
            return step
        }
        return naming
            + sentinels.map { sentinel in
                var step = step(
                    on: sentinel.node,
                    title: "set the password that the Sentinel uses to authenticate to the servers",
                    action: .sentinelSet(group: sentinel.group, name: "auth-pass", word)
                )
                step.undo = oldWord.map { Undo(.sentinelSet(group: sentinel.group, name: "auth-pass", $0)) }
                return step
            }
    }

    /// Sets the password on the servers that require none.
    func require(on servers: [Server]) -> [RepairStep] {
        servers.filter { $0.isOpen(to: user) && !password.isEmpty }.map { server in
            let title = "require the password from all new connections"
            var step = step(on: server.name, title: title, action: .setUser(user, rules: [word.marked(">")]))
            step.undo = Undo(.setUser(user, rules: .plain("nopass")))
            // From Redis 7.0 on, setting requirepass to its current value does nothing.
            if user == "default", examination.vault[server.name, "requirepass"] != password {
                step = set("requirepass", on: server, title: title)
                step.undo = Undo(.set("requirepass", .text("")))
            }
            step.risk = .disruptive
            step.impact.warning = examination.language.localized("new connections without the password will be refused")
            return step
        }
    }

    /// Removes old passwords from the user, and from requirepass.
    func retire(_ retired: Retired, on servers: [Server]) -> [RepairStep] {
        servers.filter { !$0.isOpen(to: user) }.compactMap { retire(retired, on: $0) }
    }

    private func retire(_ retired: Retired, on server: Server) -> RepairStep? {
        let others = otherHashes(on: server)
        var removed = others
        var rules = [.text("resetpass"), word.marked(">")]
        if case .only(let old) = retired {
            removed = others.filter { $0 == examination.vault[old].map(ACLRules.hash) }
            rules = removed.isEmpty ? [] : [old.marked("<")]
        }
        let kept = others.subtracting(removed)
        let requirepass = examination.vault[server.name, "requirepass"] ?? Secret("")
        let isRequirepassOld =
            user == "default" && !requirepass.isEmpty && requirepass != password
            && !kept.contains(ACLRules.hash(of: requirepass))
        guard isRequirepassOld || !removed.isEmpty else { return nil }

        var step = step(on: server.name, title: "remove the old password", action: .setUser(user, rules: rules))
        if isRequirepassOld, kept.isEmpty {
            step = set("requirepass", on: server, title: step.title)
        } else if isRequirepassOld {
            // CONFIG SET requirepass removes all other passwords, so the same transaction adds them again.
            step.title = "set requirepass to the new password, and remove only the old password, in one transaction"
            step.precedingActions = [.set("requirepass", word)]
            step.action = .setUser(user, rules: [.passwordHashes(node: server.name, user: user)] + rules)
        }
        if let oldWord {
            // The new password must stay the last one, because the undo of the first run recognizes it by that.
            let restoring = [oldWord.marked(">"), word.marked("<"), word.marked(">")]
            step.undo = removed.isEmpty ? nil : Undo(.setUser(user, rules: restoring))
        }
        step.risk = .disruptive
        step.impact.warning = examination.language.localized(
            "applications that still use the old password will fail at their next reconnect"
        )
        return step
    }

    // MARK: - Saving

    /// Saves what the steps change on these servers.
    func saves(after steps: [RepairStep], on servers: [Server]) -> [RepairStep] {
        let stepsByNode = Dictionary(grouping: steps, by: \.node)
        return servers.flatMap { save(stepsByNode[$0.name, default: []].flatMap(\.actions), on: $0) }
    }

    /// Saves the entries that the actions change: with ACL SAVE for the users of an aclfile, else with CONFIG REWRITE.
    func save(_ actions: [Action], on server: Server) -> [RepairStep] {
        let entries = actions.flatMap(\.changedEntries)
        let commands = entries.map { $0.isUser ? server.saveUsersAction : .rewriteConfig }
        return commands.withoutDuplicates.map { command in
            var step = step(on: server.name, title: "persist the change", action: command)
            step.undo = Undo(command, runsLast: true)
            step.parameters.fileRewrite = FileRewrite(changes: entries)
            return step
        }
    }

    private func set(_ setting: String, on server: Server, title: String) -> RepairStep {
        let value = word.isFromFile ? word : word.shown(as: setting)
        let previous = server.previousPassword(of: setting)
        var step = step(on: server.name, title: title, action: .set(setting, value))
        step.undo = Undo(.set(setting, previous == .text("") ? previous : oldWord ?? previous))
        step.guards = [Condition(server.name, kind: .config(name: setting, oneOf: [previous]))]
        step.verification.checks = step.postconditions
        return step
    }

    private func step(on node: NodeName, title: String, action: Action) -> RepairStep {
        RepairStep(origin: origin, findings: [finding], title: title, node: node, action: action, risk: .safe)
    }
}

extension PasswordChange {
    /// A change that repairs a finding.
    init(of user: String = "default", to word: CommandWord, for finding: Finding, in examination: Examination) {
        self.init(
            user: user,
            word: word,
            origin: .rule(id: finding.rule.id),
            finding: finding.id,
            examination: examination
        )
    }
}
