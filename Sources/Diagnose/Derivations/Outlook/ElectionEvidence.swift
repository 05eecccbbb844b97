import ClusterModel
import Facts
import GRDB

/// What the masters of a cluster, or the Sentinels, know about the replicas that they could promote.
struct ElectionEvidence: Sendable {
    /// A Sentinel's view of one master.
    struct Monitor {
        let sentinel: NodeName
        let group: String
        /// The replicas that it counts, including those with `replica-announced no`, which it does not list.
        let replicaCount: Int
        let isInTilt: Bool
        /// The commands whose new names it has from `sentinel rename-command`; nil if its config file was not read.
        let renamedCommands: Set<String>?
    }

    /// The best that any Sentinel reports about a replica.
    struct ListedReplica {
        let priority: Int
        let isUp: Bool
        let isLinkUp: Bool
    }

    /// A replica that its master lists as online.
    struct AttachedReplica {
        let node: NodeName
        let address: Endpoint
        /// Whether the Sentinels have had time to discover it; they ask the master every ten seconds.
        let isSettled: Bool
    }

    /// By master.
    private(set) var takeovers: [NodeName: [(replica: NodeName, obstacle: String?, hasVotes: Bool)]] = [:]
    private(set) var monitors: [NodeName: [Monitor]] = [:]
    private(set) var listedReplicas: [NodeName: [NodeName: ListedReplica]] = [:]
    private(set) var attachedReplicas: [NodeName: [AttachedReplica]] = [:]
    /// The Sentinels that have listed their masters.
    private(set) var sentinels: Set<NodeName> = []

    init(_ db: Database) throws {
        for row in try db.rows("SELECT master, replica, obstacle, votes >= votes_needed AS has_votes FROM takeover") {
            takeovers[row["master"], default: []].append((row["replica"], row["obstacle"], row["has_votes"]))
        }
        for row in try db.rows(Self.monitorQuery) {
            sentinels.insert(row["node"])
            monitors[row["master"], default: []].append(
                Monitor(
                    sentinel: row["node"],
                    group: row["name"],
                    replicaCount: row.number("replicas") ?? 0,
                    isInTilt: row.number("tilt") == 1,
                    renamedCommands: row.text("renames").map { Set($0.split(separator: " ").map(String.init)) }
                )
            )
        }
        guard !sentinels.isEmpty else { return }
        for row in try db.rows(Self.listedQuery) {
            listedReplicas[row["master"], default: [:]][row["replica"]] = ListedReplica(
                priority: row.number("priority") ?? 100,
                isUp: row.number("down") == 0,
                isLinkUp: row.number("is_link_up") == 1
            )
        }
        for row in try db.rows(Self.attachedQuery) {
            let address = Endpoint(host: row["host"], port: row["port"])
            attachedReplicas[row["node"], default: []].append(
                AttachedReplica(node: row["replica"], address: address, isSettled: row.number("age") ?? 0 > 11)
            )
        }
    }

    private static let monitorQuery = """
        SELECT m.node, m.name, m.master, m.replicas, s.tilt,
            (SELECT max(iif(renames_for_sentinel, sentinel_renames, '')) FROM config_file
                WHERE node = m.node AND complete) AS renames
        FROM sentinel_master AS m LEFT JOIN sentinel AS s ON s.node = m.node ORDER BY m.node, m.name
        """

    private static let listedQuery = """
        SELECT m.master, r.replica, max(r.priority) AS priority, min(r.down) AS down,
            max(r.link_status = 'ok') AS is_link_up
        FROM sentinel_replica AS r JOIN sentinel_master AS m ON m.node = r.node AND m.name = r.name
        GROUP BY m.master, r.replica
        """

    /// A master may still list the old connection of a replica that has reconnected.
    private static let attachedQuery = """
        SELECT a.node, a.replica, a.host, a.port,
            coalesce(c.age, n.uptime_seconds) AS age
        FROM attached_replica AS a JOIN node AS n ON n.node = a.node
        LEFT JOIN (SELECT node, min(age_seconds) AS age FROM client WHERE kind = 'replica' GROUP BY node) AS c
            ON c.node = a.node
        WHERE a.state = 'online' AND a.port > 0 AND coalesce(a.lag_seconds, 0) <= 3
        """
}
