import ClusterModel
import Derivations
import Diagnosis
import Examination
import Facts
import GRDB
import HostAccess
import Hosts
import Localization
import Nodes
import RuleFormat

/// Whether running nodes would start again from their files as intended, and rejoin the other nodes.
struct RestartCheck {
    /// Prefixes of the settings that decide whether other nodes accept a node's connections.
    private static let linkSettings = ["masteruser", "tls-replication", "tls-cluster", "protected-mode"]
    /// Prefixes of the settings that decide where a node listens, and where it finds its node ID, data and master.
    private static let locationSettings = [
        "port", "tls-port", "bind", "cluster-port", "cluster-announce-", "replica-announce-", "cluster-enabled",
        "cluster-config-file", "dir", "databases", "cluster-databases", "replicaof",
    ]
    /// The settings that protect data or service, and so must not be reverted by accident.
    private static let protectiveSettings: Set = [
        "appendonly", "appendfsync", "save", "dbfilename", "stop-writes-on-bgsave-error", "maxmemory",
        "maxmemory-policy",
        "replica-ignore-maxmemory", "min-replicas-to-write", "min-replicas-max-lag", "replica-priority",
        "cluster-replica-no-failover",
    ]

    private(set) var reasons: [String] = []
    private(set) var notes: [String] = []
    /// Whether the running credentials are among the reasons, which a repair may correct.
    private(set) var hasRefusedLink = false

    private let examination: Examination
    private let files: ConfigEdits
    private var language: Language { examination.language }

    /// - Throws: a database error if the facts can't be read.
    init(_ nodes: [NodeName], in examination: Examination, authentication: AuthenticationModel) throws {
        func select(_ sql: String) throws -> [NodeName] {
            try examination.store.read { try NodeName.fetchAll($0, sql: sql) }
        }
        self.examination = examination
        files = ConfigEdits(examination.store, language: examination.language)
        let running = nodes.compactMap(examination.member)
        let findings = examination.diagnosis.unmutedFindings.filter { finding in
            let scope = finding.rule.blocksRestart
            return running.contains { scope == .cluster || scope == .node && finding.nodes.first == $0.name }
        }
        reasons = findings.map(\.sentence)
        let withoutRole = try select(Self.withoutRole)
        for server in running where !server.isSentinel {
            let changes = try examination.store.read { try RuntimeChanges(of: server.name, in: $0) }
            if changes.mayIncludeRole, withoutRole.contains(server.name) { checkUnsavedRole(of: server) }
            checkUsers(of: server, changes: changes)
            if !files.hasReadFile(of: server.name, for: .rewriteConfig) {
                try checkUnreadFile(of: server, hasUnsavedChanges: changes.hasNeverSavedSettings)
            } else if files.mayHaveEditedConfig(server.name) || changes.mayIncludeSettings || changes.mayIncludeRole {
                // Any other difference comes from the server's command line, which a restart repeats.
                let unsaved = changes.mayIncludeSettings ? try checkProtectiveSettings(of: server.name) : []
                compareFile(of: server.name, except: unsaved)
            }
        }
        checkLinks(of: Set(running.map(\.name)), with: authentication)
        guard !reasons.isEmpty else { return }
        notes.append(
            language.localized("If the nodes will stay stopped, or the changes are intended, add --no-restart-check.")
        )
    }

    /// A restart closes the connections from and to these nodes, and each one has to authenticate again.
    private mutating func checkLinks(of nodes: Set<NodeName>, with authentication: AuthenticationModel) {
        var reported: Set<AuthenticationPurpose> = []
        for link in authentication.links where !nodes.isDisjoint(with: [link.origin, link.target]) {
            let running = authentication.check(link)
            let restarted = authentication.check(link, restarted: nodes)
            // Files that could not be read are not assumed to correct a fault.
            let answer = restarted.result == .unknown ? running : restarted
            guard let refusal = answer.refusal?.text(in: language), reported.insert(link.purpose).inserted else {
                continue
            }
            let lead =
                running.result.isRefusal
                ? language.localized("A restart closes the open connections.")
                : language.localized("A restart loads the saved credentials.")
            reasons.append(language.sentences([lead, refusal]))
            if running.result.isRefusal { hasRefusedLink = true }
        }
    }

    private mutating func checkUnsavedRole(of server: NodeSample) {
        let node = server.name
        // With Sentinel, a start script usually asks for the current master.
        let isCertain =
            examination.startsFromFile(node)
            ? files.hasReadFile(of: node, for: .rewriteConfig) : examination.copies.sentinels.isEmpty
        if isCertain, let master = server.masterAddress {
            let text = language.localized(
                "\(node) would restart in its former role. Add this line to its configuration:"
            )
            reasons.append(text + "\n  replicaof \(master.host) \(master.port)")
        } else {
            notes.append(
                language.localized(
                    "The role of \(node) has changed since its start. Make sure that the server restarts as a replica."
                )
            )
        }
    }

    private mutating func checkUnreadFile(of server: NodeSample, hasUnsavedChanges: Bool) throws {
        let node = server.name
        // A start script may pass any setting.
        let getsPassword = examination.hosts.containers[node].map {
            $0.start.settingNames?.contains("masterauth") ?? true
        }
        if examination.startsFromFile(node), examination.sample.commandLine.hasRemoteShell {
            reasons.append(
                language.localized(
                    "rcdoctor could not read the config file of \(node). Check access to the host, or add --sudo."
                )
            )
        } else if hasUnsavedChanges, examination.hosts.containers[node] == nil, try !matchesUnchangedPeer(server) {
            let text = language.localized(
                "\(node) has run CONFIG SET, but no CONFIG REWRITE, so a restart may revert settings such as maxmemory."
            )
            refuseUnread(text, on: node, savingBy: .rewriteConfig)
        } else if hasUnsavedChanges, getsPassword != true, examination.vault[node, "masterauth"]?.isEmpty == false {
            let text = language.localized(
                "The masterauth of \(node) may not be saved: the server has run CONFIG SET, but no CONFIG REWRITE."
            )
            refuseUnread(text, on: node, savingBy: .rewriteConfig)
        } else if examination.startsFromFile(node) {
            notes.append(
                language.localized(
                    "The config file of \(node) was not checked for unsaved settings. Add --ssh to check it."
                )
            )
        }
    }

    /// Whether a server that has run no CONFIG SET has the same protective settings, which then come from the files.
    private func matchesUnchangedPeer(_ server: NodeSample) throws -> Bool {
        guard let config = server.config else { return false }
        return try examination.servers.contains { peer in
            guard Self.protectiveSettings.allSatisfy({ peer.config?[$0]?.text == config[$0]?.text }) else {
                return false
            }
            return try !examination.store.read { try RuntimeChanges(of: peer.name, in: $0) }.mayIncludeSettings
        }
    }

    /// Refuses the protective settings that may have been changed at runtime only, and returns their names.
    private mutating func checkProtectiveSettings(of node: NodeName) throws -> [String] {
        // Unlike `files`, this table covers included files.
        let sql = "SELECT name, running, file FROM config_difference WHERE node = ? AND NOT secret ORDER BY name"
        let rows = try examination.store.read { try Row.fetchAll($0, sql: sql, arguments: [node]) }
            .filter { Self.protectiveSettings.contains($0["name"]) }
        let names: [String] = rows.map { $0["name"] }
        guard !names.isEmpty else { return [] }
        let text = language.localized(
            "A restart of \(node) would change \(language.names(names)), because the config file does not have the running configuration."
        )
        if canSave(names.map(ConfigEntry.setting), on: node, by: .rewriteConfig) {
            refuse(text, on: node, savingBy: .rewriteConfig)
        } else {
            let paths = language.names(Set(rows.compactMap { $0["file"] as String? }).sorted())
            let advice = language.localized("If the running values are correct, set them in \(paths) manually:")
            let lines = rows.map { row in
                let value: String = row["running"] ?? ""
                return "\n  \(row["name"] as String) \(value.isEmpty ? "\"\"" : value)"
            }
            reasons.append(language.sentences([text, advice]) + lines.joined())
        }
        return names
    }

    private mutating func checkUsers(of server: NodeSample, changes: RuntimeChanges) {
        let node = server.name
        let save = server.saveUsersAction
        guard files.hasReadFile(of: node, for: save) else {
            guard changes.hasNeverSavedUsers(hasACLFile: save == .saveUsers) else { return }
            let text = language.localized(
                "The ACL users of \(node) were changed at runtime and never saved, so a restart may lock clients out."
            )
            return refuseUnread(text, on: node, savingBy: save)
        }
        let entries = files.differingEntries(of: node, for: save).filter(\.isUser)
        let users = Set(entries.compactMap(\.userName))
        guard !users.isEmpty else { return }
        let names = language.names(users.sorted().map { "\"\($0)\"" })
        let text = language.localized("A restart of \(node) would add, change or remove these ACL users: \(names).")
        // Even an intended edit of these users can break replication while only some nodes have restarted.
        let linkUsers = ["default"] + examination.sample.nodes.compactMap { $0.config?["masteruser"]?.text }
        if !changes.mayIncludeUsers, users.isDisjoint(with: linkUsers) {
            notes.append(text)
        } else if canSave(Array(entries), on: node, by: save) {
            refuse(text, on: node, savingBy: save)
        } else {
            let advice = language.localized(
                "If the running users are correct, copy their lines from ACL LIST into the config file."
            )
            reasons.append(language.sentences([text, advice]))
        }
    }

    /// Whether the action would save these entries without erasing an edit of another entry.
    private func canSave(_ entries: [ConfigEntry], on node: NodeName, by action: Action) -> Bool {
        let rewrite = files.rewrite(by: action, on: node, changing: entries)
        return files.differingEntries(of: node, for: action).isSuperset(of: entries)
            && files.objection(to: action, on: node, permitting: rewrite) == nil
    }

    private mutating func refuseUnread(_ reason: String, on node: NodeName, savingBy action: Action) {
        let hint = language.localized("Add --ssh to check the file, which may have edits that saving would erase.")
        refuse(
            examination.startsFromFile(node) ? language.sentences([reason, hint]) : reason,
            on: node,
            savingBy: action
        )
    }

    /// Adds a reason with the command that saves the running configuration, or with why there is no such command.
    private mutating func refuse(_ reason: String, on node: NodeName, savingBy action: Action) {
        var gate = AdviceGate(AdviceFacts(examination))
        let save = Instruction.Action(.run, arguments: action.argv.map(\.shown), on: [node])
        let advice = gate.render([Instruction(reason, actions: [save])], for: nil)
        let commands = advice.flatMap(\.commands)
        let lead = commands.isEmpty ? [] : [language.localized("If the running values are correct, save them:")]
        let text = language.sentences([reason] + advice.flatMap(\.notes) + lead)
        reasons.append(([text] + commands).joined(separator: "\n  "))
    }

    /// Most differences are only noted, because a restart is how an edit of the file takes effect.
    private mutating func compareFile(of node: NodeName, except reported: [String]) {
        // A rule reports the passwords.
        let entries = files.differingEntries(of: node, for: .rewriteConfig)
            .compactMap(\.settingName).filter { !(["masterauth", "requirepass"] + reported).contains($0) }
        let prefixes = Self.linkSettings + (examination.startsFromFile(node) ? Self.locationSettings : [])
        let vital = entries.filter { prefixes.contains(where: $0.hasPrefix) }
        let names = language.names((vital.isEmpty ? entries : vital).sorted())
        let text = language.localized(
            "The config file of \(node) differs from the running server. A restart would change \(names)."
        )
        if !vital.isEmpty {
            reasons.append(
                language.sentences([text, language.localized("The node might then fail to start or to rejoin.")])
            )
        } else if !entries.isEmpty {
            notes.append(text)
        }
    }

    /// Replicas whose file names no master; unless their role has changed, their command line does.
    private static let withoutRole = """
        SELECT node FROM node WHERE role = 'replica' AND cluster_enabled = 0
        EXCEPT SELECT node FROM config WHERE name = 'replicaof' AND origin <> 'live'
        """
}

extension Examination {
    /// False in a container, whose arguments or start script may override the file.
    func startsFromFile(_ node: NodeName) -> Bool {
        hosts.containers[node] == nil && member(node)?.info?["config_file"]?.isEmpty == false
    }
}
