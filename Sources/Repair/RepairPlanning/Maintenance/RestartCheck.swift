import ClusterModel
import Derivations
import Diagnosis
import Examination
import Facts
import GRDB
import Hosts
import Localization
import MachineAccess
import Nodes
import RuleFormat

/// Whether running nodes would start again from their files, and rejoin the other nodes.
struct RestartCheck {
    private(set) var reasons: [String] = []
    private(set) var notes: [String] = []

    /// - Throws: a database error if the facts can't be read.
    init(_ nodes: [String], in examination: Examination) throws {
        func select(_ sql: String) throws -> [String] {
            try examination.store.read { try String.fetchAll($0, sql: sql) }
        }
        let language = examination.language
        let running = nodes.compactMap(examination.member)
        let findings = examination.diagnosis.unmutedFindings.filter { finding in
            let scope = finding.rule.blocksRestart
            return running.contains { scope == .cluster || scope == .node && finding.nodes.first == $0.name }
        }
        reasons = findings.map(\.sentence)
        let files = ConfigEdits(examination.store, language: language)
        let (neverSaved, withoutRole) = (try select(Self.neverSaved), try select(Self.withoutRole))
        var unread: [String] = []
        for server in running where !server.isSentinel {
            let (node, container) = (server.name, examination.machines.containers[server.name])
            let hasFile = server.info?["config_file"]?.isEmpty == false
            // A start script may pass any setting.
            let getsPassword = container.map { $0.start.settingNames?.contains("masterauth") ?? true } ?? false
            if files.hasReadFile(of: node, for: .rewriteConfig) {
                compare(files.differingEntries(of: node, for: .rewriteConfig), on: node, in: language)
                guard withoutRole.contains(node), container == nil, examination.copies.sentinels.isEmpty else {
                    continue
                }
                reasons.append(
                    language.localized("\(node) would restart as a second master. Add replicaof to its config file.")
                )
            } else if hasFile, examination.sample.commandLine.hasRemoteShell {
                reasons.append(
                    language.localized(
                        "rcdoctor could not read the config file of \(node). Check the access to its host, or add --sudo."
                    )
                )
            } else if neverSaved.contains(node), !getsPassword, examination.vault[node, "masterauth"]?.isEmpty == false
            {
                reasons.append(
                    language.localized(
                        "The masterauth of \(node) may not be saved: the server has run CONFIG SET, but no CONFIG REWRITE. Add --ssh to check its config file."
                    )
                )
            } else if hasFile, container == nil {
                unread.append(node)
            }
        }
        if !unread.isEmpty {
            notes.append(
                language.localized(
                    "The config file of \(language.names(unread)) was not checked for unsaved settings. Add --ssh for that."
                )
            )
        }
        if !reasons.isEmpty { notes.append(language.localized("--no-restart-check checks only the stop itself.")) }
    }

    /// Most differences are only noted, because a restart is how an edit of the file takes effect.
    private mutating func compare(_ entries: Set<String>, on node: String, in language: Language) {
        let vital = entries.intersection(["masteruser", "tls-replication", "tls-cluster", "protected-mode"])
        // A rule reports the passwords.
        let others = entries.subtracting(vital).subtracting(["masterauth", "requirepass"])
        func text(_ names: Set<String>) -> String {
            language.localized(
                "The config file of \(node) differs from the running server. A restart would change \(language.names(names.sorted()))."
            )
        }
        if !vital.isEmpty { reasons.append(text(vital)) }
        if !others.isEmpty { notes.append(text(others)) }
    }

    /// Servers count subcommands from 7.0 on.
    private static let neverSaved = """
        SELECT node FROM command_stat WHERE command = 'config|set' AND calls > coalesce(failed, 0)
        EXCEPT SELECT node FROM command_stat WHERE command = 'config|rewrite' AND calls > coalesce(failed, 0)
        """

    private static let withoutRole = """
        SELECT node FROM node WHERE role = 'replica' AND cluster_enabled = 0
        EXCEPT SELECT node FROM config WHERE name = 'replicaof' AND origin <> 'live'
        """
}
