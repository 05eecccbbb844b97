import ClusterModel
package import Deployment
import Derivations
package import Facts
import GRDB
package import RuleFormat
import Samples

/// The state and size of the cluster, as shown in a report's summary line.
package struct ClusterSummary: Sendable, Hashable {
    /// `ok`, `fail`, `unknown` or `not-formed`; `fail` also if the nodes report ok while slots are not served.
    package var state = "unknown"
    package var nodes = 0
    package var reachable = 0
    package var masters = 0
    package var replicas = 0
    /// Replicas whose link to their master is down, for example during their first sync.
    package var unsyncedReplicas = 0
    package var impact = ClientImpact()
    package var promotion: Promotion?
    package var version: String?
    /// The cloud service that manages it, if any.
    package var service: String?
    package var topology = Topology.cluster
    package var sentinels = 0
    /// Nodes that replied with an error and so are not `reachable`, counted by their state.
    package var refusals: [String: Int] = [:]
    /// Members whose cluster_state is ok.
    package var nodesUp = 0
    /// Members whose cluster_state is fail.
    package var nodesDown = 0

    /// The number of nodes that replied with an error.
    package var refusing: Int { refusals.values.reduce(0, +) }

    /// Slots without a master that executes commands; 0 if no node has shown a slot map.
    package var slotsDown: Int { impact.slots { $0.reason?.isMasterMissing == true }.count }

    /// The other slots, even if their masters reject some requests; 0 outside a cluster.
    package var slotsServed: Int { topology == .cluster && !impact.shards.isEmpty ? HashSlot.count - slotsDown : 0 }
    /// Slots are down while the nodes report ok: with cluster-require-full-coverage no, or before the node timeout.
    package var isOutageUnnoticed: Bool { slotsDown > 0 && slotsServed > 0 && nodesDown == 0 && nodesUp > 0 }

    private init(topology: Topology) { self.topology = topology }

    private static func topology(in row: Row) -> Topology { row["clustered"] as Int? == 0 ? .replication : .cluster }

    package init(_ store: FactStore) throws {
        self = try store.read { db in
            let row = try Row.fetchOne(
                db,
                sql: """
                    SELECT
                        EXISTS (SELECT 1 FROM node WHERE origin = 'predicted')
                            OR NOT EXISTS (SELECT 1 FROM node) AND EXISTS (SELECT 1 FROM input) AS at_rest,
                        (SELECT count(*) FROM node WHERE state = 'answered') AS reachable,
                        (SELECT count(*) FROM replica_link WHERE status = 'down') AS unsynced,
                        -- Replicas that announce one address are one node in all other tables.
                    (SELECT count(*) - count(DISTINCT replica) FROM attached_replica
                        WHERE state = 'online' AND port > 0 AND lag_seconds <= 3
                            AND node IN (SELECT node FROM node WHERE cluster_enabled = 0)) AS hidden_replicas,
                    (SELECT count(*) FROM cluster_info) AS opinions,
                        (SELECT count(*) FROM cluster_info WHERE state = 'ok') AS fine,
                        -- No client is sent to a node that is alone and has no slots.
                        (SELECT count(*) FROM cluster_info
                            WHERE state = 'fail' AND (known_nodes > 1 OR slots_assigned > 0)) AS failing,
                        (SELECT max(known_nodes) FROM cluster_info) AS known,
                        (SELECT min(service) FROM node) AS service,
                        coalesce((SELECT max(cluster_enabled) FROM node), (SELECT 0 FROM sentinel)) AS clustered,
                        NOT EXISTS (SELECT 1 FROM member WHERE (answered OR elsewhere) IS NOT 1)
                            AND NOT EXISTS (SELECT 1 FROM replica_link
                                WHERE status = 'down' AND (syncing OR attached) IS NOT 1)
                            AND EXISTS (SELECT 1 FROM member WHERE role = 'master') AS works
                    """
            )
            guard let row else { throw DatabaseError(message: "no summary") }
            // Files alone reveal the topology, but not the cluster state.
            if row["at_rest"] { return ClusterSummary(topology: Self.topology(in: row)) }
            let nodes = try Server.all(in: db)
            var summary = ClusterSummary(
                row,
                counts: NodeCounts(nodes),
                impact: try ClientImpact(db),
                version: try Self.versions(db)
            )
            summary.promotion = try Promotion(db, nodes: nodes)
            summary.refusals = try Self.refusals(db)
            return summary
        }
    }

    private init(_ row: Row, counts: NodeCounts, impact: ClientImpact, version: String?) {
        let opinions: Int = row["opinions"]
        let known: Int? = row["known"]
        nodes = counts.total
        reachable = row["reachable"]
        unsyncedReplicas = row["unsynced"]
        masters = counts.masters
        replicas = counts.replicas + (row["hidden_replicas"] as Int)
        topology = Self.topology(in: row)
        self.impact = impact
        self.version = version
        service = row["service"]
        sentinels = counts.sentinels
        nodesUp = row["fine"]
        nodesDown = row["failing"]
        state =
            if topology == .replication {
                row["works"] ? "ok" : "fail"
            } else if opinions == 0 {
                "unknown"
            } else if known == 1, slotsServed == 0 {
                "not-formed"
            } else if nodesUp > 0, nodesDown == 0, slotsServed >= HashSlot.count {
                "ok"
            } else {
                "fail"
            }
    }

    private static func refusals(_ db: Database) throws -> [String: Int] {
        try String.fetchAll(db, sql: "SELECT state FROM node WHERE state IS NOT NULL")
            .filter { NodeState(rawValue: $0)?.isErrorReply == true }
            .reduce(into: [:]) { $0[$1, default: 0] += 1 }
    }

    private static func versions(_ db: Database) throws -> String? {
        let sql = """
            SELECT DISTINCT flavour, version FROM node WHERE version IS NOT NULL ORDER BY version_num
            """
        let names = try Row.fetchAll(db, sql: sql).map { row in
            (row["flavour"] as String? == "valkey" ? "Valkey " : "Redis ") + (row["version"] as String)
        }
        return names.isEmpty ? nil : names.joined(separator: " and ")
    }
}
