import ClusterModel
import Facts
import GRDB

/// The settings that govern the connections and the requests that currently fail.
struct GoverningSettings {
    /// Settings that have the same values on some nodes.
    struct Group {
        let nodes: [NodeName]
        /// Each as `name value`.
        let settings: [String]
    }

    /// The defaults that `SettingDefaults` lacks, as CONFIG GET reports them.
    private static let reportedDefaults = [
        "bind": "* -::*", "tls-port": "0", "cluster-port": "0",
        "cluster-announce-tls-port": "0", "busy-reply-threshold": "5000",
        "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60",
    ]

    private let db: Database
    private let isInScope: (String) -> Bool

    /// - Parameter isInScope: selects the nodes by their addresses.
    init(in db: Database, where isInScope: @escaping (String) -> Bool) {
        self.db = db
        self.isInScope = isInScope
    }

    /// The settings that differ from their defaults; those of the fewest nodes come first.
    func groups() throws -> [Group] {
        let names = try names()
        guard !names.isEmpty else { return [] }
        let placeholders = databaseQuestionMarks(count: names.count)
        let sql = """
            SELECT node, name, value FROM config WHERE name IN (\(placeholders)) AND shadowed IS NULL AND value <> ''
            UNION SELECT node, name, '<set>' FROM secret WHERE name IN (\(placeholders)) AND is_set AND origin IS NULL
            ORDER BY name, node
            """
        let rows = try Row.fetchAll(db, sql: sql, arguments: StatementArguments(names + names))
        let changed = rows.compactMap { row -> (node: NodeName, setting: String)? in
            let name: String = row["name"]
            let value: String = row["value"]
            let isDefault = value == Self.reportedDefaults[name] || value == SettingDefaults.commonValue(of: name)
            guard !isDefault, let node: String = row["node"], isInScope(node) else { return nil }
            return (NodeName(node), "\(name) \(value)")
        }
        let settings = changed.grouped(by: \.setting).map { (nodes: $0.map(\.node), text: $0[0].setting) }
        let groups = settings.grouped(by: \.nodes).map { Group(nodes: $0[0].nodes, settings: $0.map(\.text)) }
        return groups.sorted { $0.nodes.count < $1.nodes.count }
    }

    private func names() throws -> [String] {
        let connections = """
            SELECT target AS node, purpose FROM broken_connection
            WHERE purpose <> 'client' OR probed AND layer IN ('packets', 'tls')
            UNION SELECT master, 'replication' FROM replica_link WHERE status = 'down'
            """
        let purposes = try Row.fetchAll(db, sql: connections).filter { isInScope($0["node"]) }
            .compactMap { ConnectionPurpose(rawValue: $0["purpose"]) }
        let outages = "SELECT master, reason FROM client_impact WHERE reason IS NOT NULL"
        let reasons = try Row.fetchAll(db, sql: outages).filter { ($0["master"] as String?).map(isInScope) ?? true }
            .compactMap { OutageReason(rawValue: $0["reason"]) }
        return (purposes.flatMap(\.settings) + reasons.flatMap(\.settings)).withoutDuplicates
    }
}

extension ConnectionPurpose {
    private static let listening = ["bind", "tls-port"]
    private static let outgoing = ["bind", "bind-source-addr"]
    private static let announcing = [
        "cluster-announce-ip", "cluster-announce-port", "cluster-announce-tls-port", "cluster-announce-hostname",
    ]

    fileprivate var settings: [String] {
        switch self {
        case .client: Self.listening
        case .redirect: Self.listening + Self.announcing + ["cluster-preferred-endpoint-type"]
        case .bus: Self.outgoing + Self.announcing + ["cluster-announce-bus-port", "cluster-port", "tls-cluster"]
        case .watch: Self.listening + ["requirepass", "replica-announce-ip", "replica-announce-port"]
        case .replication:
            Self.listening + Self.outgoing + Self.announcing + [
                "requirepass", "masterauth", "masteruser", "tls-replication", "repl-timeout",
                "client-output-buffer-limit",
            ]
        }
    }
}

extension OutageReason {
    private static let failover = [
        "cluster-node-timeout", "cluster-replica-no-failover", "cluster-replica-validity-factor", "replica-priority",
    ]

    fileprivate var settings: [String] {
        switch self {
        case .down, .unresponsive: Self.failover
        case .busy: ["busy-reply-threshold"]
        case .tooFewReplicas: ["min-replicas-to-write", "min-replicas-max-lag"]
        case .outOfMemory: ["maxmemory", "maxmemory-policy"]
        case .unassigned, .clusterDown, .loading, .notMaster, .paused, .saveFailed: []
        }
    }
}
