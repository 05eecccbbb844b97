import ClusterModel
import Derivations
import Diagnosis
import Examination
import Facts
import GRDB
import HostAccess
import Hosts
import Localization
import RuleFormat
import Samples

/// Whether running nodes would start again from their files as intended, and rejoin the other nodes.
struct RestartCheck {
    /// The settings that protect data, service or access, and so must not be reverted by accident.
    private static let protectiveSettings: Set = [
        "appendonly", "appendfsync", "save", "dbfilename", "stop-writes-on-bgsave-error", "maxmemory",
        "maxmemory-policy",
        "replica-ignore-maxmemory", "min-replicas-to-write", "min-replicas-max-lag", "replica-priority",
        "cluster-replica-no-failover", "protected-mode", "tls-auth-clients", "maxclients", "bind",
    ]

    private(set) var reasons: [any Refusal] = []
    private(set) var notes: [String] = []
    /// Whether the running credentials are among the reasons, which a repair may correct.
    private(set) var hasRefusedLink = false
    /// The servers with changes that their unread files may lack.
    private(set) var unverifiedNodes: [NodeName] = []

    private let examination: Examination
    private let files: ConfigEdits
    private var language: Language { examination.language }

    /// - Throws: a database error if the facts can't be read.
    init(
        _ nodes: [NodeName],
        saved: [NodeName: Set<SavedPart>],
        in examination: Examination,
        authentication: AuthenticationModel
    ) throws {
        func select(_ sql: String) throws -> [NodeName] {
            try examination.store.read { try NodeName.fetchAll($0, sql: sql) }
        }
        self.examination = examination
        files = ConfigEdits(examination.store, language: examination.language)
        let running = nodes.compactMap(examination.member)
        let findings = examination.diagnosis.blockers.filter { finding in
            running.contains {
                finding.blocks(.anyRestart) || finding.blocks(.restart) && finding.nodes.first == $0.name
            }
        }
        reasons = findings.map(\.obstacle)
        let withoutRole = try select(Self.withoutRole)
        for server in running { try checkLines(of: server.name) }
        for server in running where !server.isSentinel {
            let changes = try examination.store.read { try RuntimeChanges(of: server.name, in: $0) }
            if changes.mayIncludeRole, withoutRole.contains(server.name) { checkUnsavedRole(of: server) }
            let savedParts = saved[server.name, default: []]
            checkUsers(of: server, changes: changes, areSaved: savedParts.contains(.users))
            if !files.hasReadFile(of: server.name, for: .rewriteConfig) {
                checkUnreadFile(
                    of: server,
                    mayHaveUnsavedChanges: changes.includesSettings && !savedParts.contains(.settings)
                )
            } else if files.mayHaveEditedConfig(server.name) || changes.mayIncludeSettings || changes.mayIncludeRole {
                // Any other difference comes from the server's command line, which a restart repeats.
                let unsaved = changes.mayIncludeSettings ? try checkProtectiveSettings(of: server.name) : []
                try compareFile(of: server.name, except: unsaved)
            }
        }
        checkLinks(of: Set(running.map(\.name)), with: authentication)
        guard !reasons.isEmpty else { return }
        notes.append(
            language.localized(
                "If the nodes will stay stopped, or you accept these effects of a restart, add --no-restart-check."
            )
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
            guard let refusal = answer.refusal, reported.insert(link.purpose).inserted else {
                continue
            }
            let obstacle: RestartObstacle =
                running.result.isRefusal
                ? .refusedRunningCredentials(refusal)
                : .refusedSavedCredentials(refusal)
            reasons.append(obstacle)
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
            reasons.append(RestartObstacle.unsavedRole(node, master: master))
        } else {
            notes.append(
                language.localized(
                    "\(node) became a replica after it was started. Make sure that the server restarts as a replica."
                )
            )
        }
    }

    private mutating func checkUnreadFile(of server: NodeSample, mayHaveUnsavedChanges: Bool) {
        let node = server.name
        // A start script may pass any setting.
        let getsPassword = examination.hosts.containers[node].map {
            $0.start.settingNames?.contains("masterauth") ?? true
        }
        if examination.startsFromFile(node), examination.sample.commandLine.hasRemoteShell {
            reasons.append(ServiceObstacle.unreadConfigFile(node))
        } else if mayHaveUnsavedChanges, examination.hosts.containers[node] == nil {
            refuseUnread(.unsavedSettings(node), on: node, savingBy: .rewriteConfig)
        } else if mayHaveUnsavedChanges, getsPassword != true, examination.vault[node, "masterauth"]?.isEmpty == false {
            refuseUnread(.unsavedMasterauth(node), on: node, savingBy: .rewriteConfig)
        } else if examination.startsFromFile(node) {
            notes.append(
                language.localized(
                    """
                    The files of \(node) were not checked for errors, edits, or unsaved settings and users. Add --ssh \
                    to check them.
                    """
                )
            )
        }
    }

    /// A new line that is not known to work is a reason; whatever else leaves the restart open is a note.
    private mutating func checkLines(of node: NodeName) throws {
        let sql = "SELECT DISTINCT * FROM outlook WHERE question = 'restart' AND subject = ?1 AND node = ?1"
        let rows = try examination.store.read { try Row.fetchAll($0, sql: sql, arguments: [node]) }
        let gaps = Dictionary(grouping: rows) { OutlookGap(rawValue: $0["gap"] ?? "") }
        let isContainer = examination.hosts.containers[node] != nil
        for row in gaps[.unverifiedLine] ?? [] {
            guard let doubt = StartupDoubt(rawValue: row["detail"]) else { continue }
            let obstacle = RestartObstacle.unverifiedLine(node, doubt, place: row["value"], setting: row["setting"])
            // The start script of a container may write the file anew.
            if row["mitigated"] || isContainer {
                notes.append(obstacle.text(in: language))
            } else {
                reasons.append(obstacle)
            }
        }
        if isContainer {
            notes.append(
                language.localized("\(node) runs in a container, so its next start depends on its image and volumes.")
            )
        } else if gaps[.binaryReplaced] != nil {
            notes.append(
                language.localized("The binary of \(node) has changed. Its files were checked for the running version.")
            )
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
        let change = RestartChange.protectiveSettings(node, names: names)
        if canSave(names.map(ConfigEntry.setting), on: node, by: .rewriteConfig) {
            refuse(change, on: node, savingBy: .rewriteConfig)
        } else {
            let paths = Set(rows.compactMap { $0["file"] as String? }).sorted()
            let values = rows.map { (name: $0["name"] as String, value: $0["running"] as String? ?? "") }
            reasons.append(RestartObstacle.needsManualSettings(change, files: paths, values: values))
        }
        return names
    }

    private mutating func checkUsers(of server: NodeSample, changes: RuntimeChanges, areSaved: Bool) {
        let node = server.name
        let save = server.saveUsersAction
        guard files.hasReadFile(of: node, for: save) else {
            if changes.includesUsers, !areSaved { refuseUnread(.unsavedUsers(node), on: node, savingBy: save) }
            return
        }
        let entries = files.differingEntries(of: node, for: save).filter(\.isUser)
        let users = Set(entries.compactMap(\.userName))
        guard !users.isEmpty else { return }

        let change = RestartChange.users(node, names: users.sorted())
        // Even an intended edit of these users can break replication while only some nodes have restarted.
        let linkUsers = ["default"] + examination.sample.nodes.compactMap { $0.config?["masteruser"]?.text }
        if !changes.mayIncludeUsers, users.isDisjoint(with: linkUsers) {
            notes.append(change.text(in: language))
        } else if canSave(Array(entries), on: node, by: save) {
            refuse(change, on: node, savingBy: save)
        } else {
            reasons.append(RestartObstacle.needsManualUsers(change))
        }
    }

    /// Whether the action would save these entries without erasing an edit of another entry.
    private func canSave(_ entries: [ConfigEntry], on node: NodeName, by action: Action) -> Bool {
        let rewrite = files.rewrite(by: action, on: node, changing: entries)
        return files.differingEntries(of: node, for: action).isSuperset(of: entries)
            && files.objection(to: action, on: node, permitting: rewrite) == nil
    }

    /// A rewrite by the operator leaves no trace that rcdoctor could see, so the next step is `rcdoctor persist`.
    private mutating func refuseUnread(_ change: RestartChange, on node: NodeName, savingBy action: Action) {
        guard examination.canSave(by: action, on: node) else { return refuse(change, on: node, savingBy: action) }
        reasons.append(RestartObstacle.unverified(change))
        if !unverifiedNodes.contains(node) { unverifiedNodes.append(node) }
    }

    /// Adds a reason with the command that saves the running configuration, or with why there is no such command.
    private mutating func refuse(_ change: RestartChange, on node: NodeName, savingBy action: Action) {
        var gate = AdviceGate(AdviceFacts(examination))
        let save = Instruction.Action(.run, arguments: action.argv.map(\.shown), on: [node])
        let advice = gate.render([Instruction("", actions: [save])], for: nil)
        reasons.append(RestartObstacle.needsSaving(change, advice: advice))
    }

    /// Most differences are only noted, because a restart is how an edit of the file takes effect.
    private mutating func compareFile(of node: NodeName, except reported: [String]) throws {
        // A rule reports the passwords.
        let entries = files.differingEntries(of: node, for: .rewriteConfig)
            .compactMap(\.settingName).filter { !(["masterauth", "requirepass"] + reported).contains($0) }
        let sql = """
            SELECT setting, gap FROM outlook WHERE question = 'restart' AND subject = ?1 AND node = ?1 AND setting NOT NULL
                AND gap IS NOT '\(OutlookGap.unverifiedLine.rawValue)'
            """
        let rows = try examination.store.read { try Row.fetchAll($0, sql: sql, arguments: [node]) }
        // The simulation also compares settings whose default the comparison of files lacks.
        let vital = rows.filter {
            entries.contains($0["setting"]) || $0["gap"] as String? == OutlookGap.untestedSetting.rawValue
        }
        .map { $0["setting"] as String }.withoutDuplicates.filter { !reported.contains($0) }
        let names = (vital.isEmpty ? entries : vital).sorted()
        let change = RestartChange.settings(node, names: names)
        if !vital.isEmpty {
            reasons.append(RestartObstacle.mayNotRejoin(change))
        } else if !entries.isEmpty {
            notes.append(change.text(in: language))
        }
    }

    /// Replicas whose file names no master; unless their role has changed, their command line does.
    static let withoutRole = """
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
