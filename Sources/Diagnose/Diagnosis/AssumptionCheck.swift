import Facts
import GRDB
import Localization
import RuleFormat
import Rules

/// Decides, for all rules, whether files prove a finding or the finding depends on an assumption.
///
/// A finding that involves several servers needs a relation between them in `server_relation`: the one that its
/// column `assumption` names, or else membership in the same cluster. See docs/guides/config-files.md.
struct AssumptionCheck {
    private struct Server: Decodable, FetchableRecord {
        let file: String
        let node: String
        let deployment: String
        let isRunning: Bool
        let isDirectoryAssumed: Bool
    }

    /// Tables of roles, members, slots and links, which a script, a Sentinel or an operator may change after startup.
    private static let runningStateTables = Set(
        FactCatalogue.tables.filter { $0.filledBy.contains(where: CollectorName.ofClusters.contains) }.map(\.name)
            + ["replication", "replica_link", "copy", "connection_attempt", "broken_connection", "sentinel_master"]
    )
    /// Tables that compare a server with the others of its deployment.
    private static let comparisonTables: Set = ["config_drift", "member"]

    private let servers: [Server]
    /// The sources of each relation, by config file.
    private var sources: [Assumption: [String: Set<String>]] = [:]
    /// Whether the nodes are modelled from their files.
    private let isPredicted: Bool

    init(db: Database, isPredicted: Bool) throws {
        self.isPredicted = isPredicted
        let sql = """
            SELECT file, node, deployment, folder_assumed IS 1 AS isDirectoryAssumed,
              EXISTS (SELECT 1 FROM runs_from AS r WHERE r.origin = f.file) AS isRunning
            FROM config_file AS f WHERE deployment IS NOT NULL ORDER BY rowid
            """
        servers = try Server.fetchAll(db, sql: sql)
        for row in try Row.fetchAll(db, sql: "SELECT * FROM server_relation") {
            guard let relation = Assumption(rawValue: row["relation"]) else { continue }
            sources[relation, default: [:]][row["file"], default: []].insert(row["source"])
        }
    }

    /// Removes the rows that describe the running state of stopped nodes, unless their rule is meant for files too.
    func withoutRunningState(_ outcome: RuleOutcome) -> RuleOutcome {
        guard isPredicted, !outcome.rows.isEmpty else { return outcome }
        let rows = outcome.rows.filter { row in
            let rule = outcome.rule.applying(row)
            let isMeantForFiles = rule.predictsStartup || rule.isProvedByFiles != nil || row["assumption"]?.text != nil
            return isMeantForFiles || !Self.readsRunningState(rule)
        }
        var outcome = outcome
        outcome.status = rows.isEmpty ? .notEvaluated("running nodes are required") : .fired(rows)
        return outcome
    }

    private static func readsRunningState(_ rule: Rule) -> Bool {
        !SQLTokens(rule.statement).requiredTables.isDisjoint(with: runningStateTables)
    }

    /// Returns the assumption of a finding as the first clause of its message; nil if there is none.
    func clause(for rule: Rule, row: ResultRow) -> String? {
        let named = servers(in: row)
        let language = rule.language
        switch assumption(of: rule, row: row, about: named) {
        case nil: return nil
        case .sameCluster, .address:
            for server in named where named.count > 1 {
                guard let address = sources[.address]?[server.file]?.min() else { continue }
                return language.localized(
                    "Assumption: \(address) is the server configured in \(server.file.withReadableServerNames). "
                )
            }
            return language.localized("Assumption: the servers in these files belong together. ")
        case .sameHost: return language.localized("Assumption: both servers run on the same host at the same time. ")
        case .sameDirectory: return language.localized("Assumption: both servers run in the same working directory. ")
        case .separateHosts: return language.localized("Assumption: the servers run on different hosts. ")
        case .runningState:
            return language.localized("Assumption: the servers are started from these files. ")
        case .noOtherSentinels: return language.localized("Assumption: these files describe all Sentinels. ")
        case .paths:
            return language.localized("Assumption: the server finds the same files and directories as this scan. ")
        case .recentVersion:
            return language.localized("Assumption: the version is 6.2 or later (specify it with --server). ")
        case .installedServer:
            return language.localized(
                "Assumption: the installed server version will read this file (specify another with --server). "
            )
        }
    }

    private func assumption(of rule: Rule, row: ResultRow, about named: [Server]) -> Assumption? {
        let declared = row["assumption"]?.text.flatMap(Assumption.init)
        if let declared, ![.sameCluster, .sameHost, .sameDirectory].contains(declared) { return declared }
        let hasStoppedServer = named.contains { !$0.isRunning }
        guard hasStoppedServer || isPredicted else { return nil }
        let query = SQLTokens(rule.statement)
        let tables = query.requiredTables
        // With running nodes or pasted replies, most findings do not come from the files.
        let isFromFiles =
            isPredicted || declared != nil || !tables.isDisjoint(with: ["config_file", "sentinel_monitor"])
        if hasStoppedServer, isFromFiles {
            if declared == .sameDirectory, named.contains(where: { $0.isDirectoryAssumed && !$0.isRunning }) {
                return .sameDirectory
            }
            let needed = declared == .sameDirectory ? .sameHost : declared ?? .sameCluster
            if !named.dropFirst().allSatisfy({ areRelated(named[0], $0, by: needed) }) { return needed }
            let countsNodes = tables.contains("node") && query.all.contains { $0.isWord("COUNT") || $0.isWord("SUM") }
            let comparesWithAll =
                declared == .sameCluster || countsNodes || !tables.isDisjoint(with: Self.comparisonTables)
            if named.count == 1, comparesWithAll, !isInMainCluster(named[0]) { return .sameCluster }
        }
        let isProved = rule.isProvedByFiles ?? !Self.readsRunningState(rule)
        return isPredicted && !isProved ? .runningState : nil
    }

    /// The servers that a row names by config file or by address; several files may have the same address.
    private func servers(in row: ResultRow) -> [Server] {
        guard !servers.isEmpty else { return [] }
        let texts = Set(row.cells.compactMap(\.value.text))
        let byFile = servers.filter { texts.contains($0.file) }
        var nodes = Set(byFile.map(\.node))
        return byFile + servers.filter { texts.contains($0.node) && nodes.insert($0.node).inserted }
    }

    private func areRelated(_ first: Server, _ second: Server, by relation: Assumption) -> Bool {
        first.file == second.file
            || sources[relation]?[first.file]?.isDisjoint(with: sources[relation]?[second.file] ?? []) == false
    }

    /// Whether the server is known to belong with most servers of its deployment.
    private func isInMainCluster(_ server: Server) -> Bool {
        let all = servers.filter { $0.deployment == server.deployment }
        return all.count { areRelated(server, $0, by: .sameCluster) } * 2 > all.count
    }
}
