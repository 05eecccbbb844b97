import ClusterModel
import GRDB

/// What the masters and the Sentinels say about the replicas.
struct ReplicaListings: Sendable {
    /// The best that any Sentinel reports about a replica.
    struct ListedReplica {
        let priority: Int
        let isUp: Bool
        let isLinkUp: Bool
    }

    /// A replica that its master lists as online.
    struct Attachment {
        package let node: NodeName
        /// The address that the replica has announced; nil if NAT hides which of the listed replicas it is.
        let address: Endpoint?
        /// The time since the replica's last acknowledgement; nil if the master did not report it.
        let lag: Duration?
        /// Whether the Sentinels have had time to discover it; they ask the master every ten seconds.
        let isSettled: Bool
    }

    /// By master.
    private(set) var bySentinels: [NodeName: [NodeName: ListedReplica]] = [:]
    private(set) var byMasters: [NodeName: [Attachment]] = [:]
    /// By replica.
    private(set) var attachments: [NodeName: Attachment] = [:]
    /// Whether any Sentinel has listed its masters.
    private(set) var hasSentinels = false

    init() {}

    init(_ db: Database) throws {
        hasSentinels = try !db.rows("SELECT 1 FROM sentinel_master LIMIT 1").isEmpty
        for row in try db.rows(Self.listedQuery) {
            bySentinels[row["master"], default: [:]][row["replica"]] = ListedReplica(
                priority: row.number("priority") ?? 100,
                isUp: row.number("down") == 0,
                isLinkUp: row.number("is_link_up") == 1
            )
        }
        for row in try db.rows(Self.attachedQuery) {
            let attachment = Attachment(
                node: row["replica"],
                address: row.text("host").map { Endpoint(host: $0, port: row["port"]) },
                lag: row.number("lag_seconds").map { .seconds($0) },
                isSettled: row.number("age") ?? 0 > 11
            )
            byMasters[row["node"], default: []].append(attachment)
            attachments[attachment.node] = attachment
        }
    }

    private static let listedQuery = """
        SELECT m.master, r.replica, max(r.priority) AS priority, min(r.down) AS down,
            max(r.link_status = 'ok') AS is_link_up
        FROM sentinel_replica AS r JOIN sentinel_master AS m ON m.node = r.node AND m.name = r.name
        GROUP BY m.master, r.replica
        """

    /// A master may still list the old connection of a replica that has reconnected.
    ///
    /// Replicas that can't be told apart are all online if the master lists enough of them as online.
    private static let attachedQuery = """
        SELECT a.node, a.replica, a.host, a.port, a.lag_seconds, coalesce(c.age, n.uptime_seconds) AS age
        FROM attached_replica AS a JOIN node AS n ON n.node = a.node
        LEFT JOIN (SELECT node, min(age_seconds) AS age FROM client WHERE kind = 'replica' GROUP BY node) AS c
          ON c.node = a.node
        WHERE a.state = 'online'
        UNION ALL
        SELECT l.master, l.node, NULL, NULL, max(a.lag_seconds), NULL
        FROM replica_link AS l JOIN attached_replica AS a ON a.node = l.master AND a.member IS NULL AND a.state = 'online'
        WHERE l.attached IS NULL AND l.status = 'up' GROUP BY l.node
        HAVING count(*) >= (SELECT count(*) FROM replica_link AS o WHERE o.master = l.master AND o.attached IS NULL)
        """
}
