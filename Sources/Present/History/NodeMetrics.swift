import ClusterModel
package import Facts
package import Foundation
import GRDB

/// A node's metrics at one point in time.
package struct NodeMetrics: Sendable, Codable, Hashable {
    package var node: String
    /// Its pod or container at that time.
    package var pod: String?
    /// Used memory in bytes.
    package var memory: Int?
    /// Commands of applications per second, since the previous round; nil in the first round.
    package var operations: Double?
    package var clients: Int?
    /// How many bytes a replica is behind its master.
    package var lag: Int?
    /// The time that the node took to reply to all queries of a scan, in milliseconds.
    package var latency: Double?

    /// Cumulative counters with no timestamps, by column name in `activity`.
    package var counters: [String: Int] = [:]

    /// Counters worth timestamping, each with its field in INFO; all indicate a problem.
    package static let counterFields = [
        "rejected_connections": "rejected_connections", "evicted_keys": "evicted_keys", "full_syncs": "sync_full",
        "partial_syncs_refused": "sync_partial_err", "denied_logins": "acl_access_denied_auth",
        "output_limit_disconnections": "client_output_buffer_limit_disconnections",
    ]

    package init(
        node: String,
        pod: String? = nil,
        memory: Int? = nil,
        operations: Double? = nil,
        clients: Int? = nil,
        lag: Int? = nil,
        latency: Double? = nil,
        counters: [String: Int] = [:]
    ) {
        self.node = node
        self.pod = pod
        self.memory = memory
        self.operations = operations
        self.clients = clients
        self.lag = lag
        self.latency = latency
        self.counters = counters
    }

    /// - Parameter pod: returns the pod or container of the node at an address.
    package static func all(_ store: FactStore, pod: (String) -> String? = { _ in nil }) throws -> [NodeMetrics] {
        try store.read { db in
            let counters = counterFields.keys.map { "a.\($0)" }.joined(separator: ", ")
            let sql = """
                SELECT n.node AS node, m.used_bytes AS memory, c.connected AS clients,
                    (SELECT max(r.lag_bytes) FROM attached_replica AS r WHERE r.replica = n.node) AS lag,
                    n.reply_ms AS latency, \(counters)
                FROM node AS n JOIN activity AS a ON a.node = n.node LEFT JOIN memory AS m ON m.node = n.node
                LEFT JOIN client_load AS c ON c.node = n.node
                WHERE n.state = 'answered'
                """
            let ownConnections = try ClientFact.ownConnectionCounts(in: db)
            return try Row.fetchAll(db, sql: sql).map { row in
                let connected: Int? = row["clients"]
                var sample = NodeMetrics(
                    node: row["node"],
                    pod: pod(row["node"]),
                    memory: row["memory"],
                    clients: connected.map { max(0, $0.minus(ownConnections[row["node"]] ?? 0)) },
                    lag: row["lag"],
                    latency: row["latency"]
                )
                for name in counterFields.keys { sample.counters[name] = row[name] }
                return sample
            }
        }
    }
}

/// How much a counter has grown, and when it last did.
package struct CounterGrowth: Sendable, Codable, Hashable {
    package let counter: String
    package let node: String
    /// Its pod or container at that time.
    package let pod: String?
    package let amount: Int
    package let last: Date
}
