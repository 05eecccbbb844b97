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

/// Whether running nodes would start again from their files, and rejoin the other nodes.
struct RestartCheck {
    /// Prefixes of the settings that decide whether other nodes accept a node's connections.
    private static let linkSettings = ["masteruser", "tls-replication", "tls-cluster", "protected-mode"]
    /// Prefixes of the settings that decide where a node listens, and where it finds its node ID, data and master.
    private static let locationSettings = [
        "port", "tls-port", "bind", "cluster-port", "cluster-announce-", "replica-announce-", "cluster-enabled",
        "cluster-config-file", "dir", "databases", "cluster-databases", "replicaof",
    ]

    private(set) var reasons: [String] = []
    private(set) var notes: [String] = []

    private let examination: Examination
    private let files: ConfigEdits
    private var language: Language { examination.language }

    /// - Throws: a database error if the facts can't be read.
    init(_ nodes: [String], in examination: Examination) throws {
        func select(_ sql: String) throws -> [String] {
            try examination.store.read { try String.fetchAll($0, sql: sql) }
        }
        self.examination = examination
        files = ConfigEdits(examination.store, language: examination.language)
        let running = nodes.compactMap(examination.member)
        let findings = examination.diagnosis.unmutedFindings.filter { finding in
            let scope = finding.rule.blocksRestart
            return running.contains { scope == .cluster || scope == .node && finding.nodes.first == $0.name }
        }
        reasons = findings.map(\.sentence)
        let (neverSaved, withoutRole) = (try select(Self.neverSaved), try select(Self.withoutRole))
        let reconfigured = try select(Self.reconfigured)
        for server in running where !server.isSentinel {
            if withoutRole.contains(server.name) { checkUnsavedRole(of: server) }
            if !files.hasReadFile(of: server.name, for: .rewriteConfig) {
                checkUnreadFile(of: server, hasUnsavedChanges: neverSaved.contains(server.name))
            } else if files.mayHaveEditedConfig(server.name) || reconfigured.contains(server.name) {
                // Any other difference comes from the server's command line, which a restart repeats.
                compareFile(of: server.name)
            }
        }
        guard !reasons.isEmpty else { return }
        notes.append(
            language.localized("If the nodes will stay stopped, or the changes are intended, add --no-restart-check.")
        )
    }

    /// False in a container, whose arguments or start script may override the file.
    private func startsFromFile(_ node: String) -> Bool {
        examination.hosts.containers[node] == nil && examination.member(node)?.info?["config_file"]?.isEmpty == false
    }

    private mutating func checkUnsavedRole(of server: NodeSample) {
        let node = server.name
        // With Sentinel, a start script usually asks for the current master.
        let isCertain =
            startsFromFile(node)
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

    private mutating func checkUnreadFile(of server: NodeSample, hasUnsavedChanges: Bool) {
        let node = server.name
        // A start script may pass any setting.
        let getsPassword = examination.hosts.containers[node].map {
            $0.start.settingNames?.contains("masterauth") ?? true
        }
        if startsFromFile(node), examination.sample.commandLine.hasRemoteShell {
            reasons.append(
                language.localized(
                    "rcdoctor could not read the config file of \(node). Check access to the host, or add --sudo."
                )
            )
        } else if hasUnsavedChanges, getsPassword != true, examination.vault[node, "masterauth"]?.isEmpty == false {
            reasons.append(
                language.localized(
                    "The masterauth of \(node) may not be saved: the server has run CONFIG SET, but no CONFIG REWRITE. Add --ssh to check its config file."
                )
            )
        } else if startsFromFile(node) {
            notes.append(
                language.localized(
                    "The config file of \(node) was not checked for unsaved settings. Add --ssh to check it."
                )
            )
        }
    }

    /// Most differences are only noted, because a restart is how an edit of the file takes effect.
    private mutating func compareFile(of node: String) {
        // A rule reports the passwords.
        let entries = files.differingEntries(of: node, for: .rewriteConfig).subtracting(["masterauth", "requirepass"])
        let prefixes = Self.linkSettings + (startsFromFile(node) ? Self.locationSettings : [])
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

    /// Servers count subcommands from 7.0 on.
    private static let neverSaved = """
        SELECT node FROM command_stat WHERE command = 'config|set' AND calls > coalesce(failed, 0)
        EXCEPT SELECT node FROM command_stat WHERE command = 'config|rewrite' AND calls > coalesce(failed, 0)
        """

    private static let reconfigured = """
        SELECT node FROM command_stat WHERE command IN ('config', 'config|set', 'config|resetstat', \(roleCommands))
        """

    private static let roleCommands = "'replicaof', 'slaveof', 'failover'"

    /// A replica whose role has never changed gets that role from its command line.
    private static let withoutRole = """
        SELECT node FROM node WHERE role = 'replica' AND cluster_enabled = 0
        INTERSECT SELECT node FROM command_stat WHERE command IN ('config|resetstat', \(roleCommands))
        EXCEPT SELECT node FROM config WHERE name = 'replicaof' AND origin <> 'live'
        """
}
