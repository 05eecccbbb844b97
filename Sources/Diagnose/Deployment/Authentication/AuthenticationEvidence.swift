import ClusterModel
import Facts
import GRDB

/// What real connections show about authentication, for the cases that settings alone can't decide.
struct AuthenticationEvidence: Sendable {
    struct Pair: Hashable {
        package let origin: NodeName
        let target: NodeName
    }

    /// The replies to rcdoctor's attempts with the credentials of a replica.
    private(set) var probes: [Pair: AuthenticationResult] = [:]
    /// The user of each Sentinel's open connection to a server.
    private(set) var sentinelUsers: [Pair: String] = [:]
    /// The groups in which a Sentinel's PINGs get only errors from a node that requires authentication.
    private var failingGroups: [Pair: Set<String>] = [:]
    /// The monitored servers that are known to accept the same passwords as at their start.
    private(set) var unchangedServers: Set<NodeName> = []
    /// By node, the users that have failed to authenticate in the last ten minutes.
    private(set) var rejectedUsers: [NodeName: Set<String>] = [:]
    /// By node and user, the commands that were denied in the last minute.
    private(set) var deniedCommands: [NodeName: [String: Set<String>]] = [:]
    /// By node, the databases with keys, which a slot migration selects on its target.
    private(set) var usedDatabases: [NodeName: Set<Int>] = [:]

    init() {}

    mutating func forgetLogins(at node: NodeName) {
        probes = probes.filter { $0.key.target != node }
        unchangedServers.remove(node)
    }

    init(_ db: Database) throws {
        func pair(_ row: Row) -> Pair { Pair(origin: row["origin"], target: row["target"]) }
        let attempts =
            "SELECT origin, node AS target, result FROM probe WHERE kind = 'replication-login' AND origin <> ''"
        for row in try db.rows(attempts) {
            let result: String = row["result"]
            probes[pair(row)] =
                ProbeResult(rawValue: result) == .passwordNeeded ? .noPassword : AuthenticationResult(rawValue: result)
        }
        for row in try db.rows(Self.sentinelClients) { sentinelUsers[pair(row)] = row.text("user") }
        for row in try db.rows("SELECT * FROM keyspace WHERE keys > 0") {
            usedDatabases[row["node"], default: []].insert(row["database"])
        }
        for row in try db.rows(Self.failingConnections) { failingGroups[pair(row), default: []].insert(row["name"]) }
        unchangedServers = try Set(sentinelUsers.keys.map(\.target)).filter {
            try !RuntimeChanges(of: $0, in: db).mayIncludePasswords
        }
        for row in try db.rows("SELECT * FROM acl_log WHERE user IS NOT NULL AND age_seconds < 600") {
            if row.text("reason") == "auth" {
                rejectedUsers[row["node"], default: []].insert(row["user"])
            } else if row.text("reason") == "command", let command = row.text("object"),
                (row["age_seconds"] as Double) < 60
            {
                deniedCommands[row["node"], default: [:]][row["user"], default: []].insert(command.lowercased())
            }
        }
    }

    /// Whether a Sentinel's open connection gets only errors; it has a separate connection for each group.
    ///
    /// - Parameter group: the name of the monitored master; nil for any.
    func isFailing(_ pair: Pair, in group: String?) -> Bool {
        guard let groups = failingGroups[pair] else { return false }
        return group.map(groups.contains) ?? true
    }

    /// A Sentinel that was not queried is known only by its host.
    private static let sentinelClients = """
        SELECT coalesce(s.node, c.host) AS origin, c.node AS target, c.user
        FROM client AS c LEFT JOIN sentinel AS s ON substr(s.id, 1, 8) = c.sentinel
        WHERE c.sentinel IS NOT NULL AND c.user IS NOT NULL ORDER BY c.age_seconds DESC
        """

    private static let failingConnections = """
        SELECT w.origin, w.target, w.name FROM (
            SELECT node AS origin, master AS target, name FROM sentinel_master
            WHERE ok_reply_age_ms - reply_age_ms > 3000
            UNION SELECT node, replica, name FROM sentinel_replica WHERE ok_reply_age_ms - reply_age_ms > 3000
            UNION SELECT node, peer, name FROM sentinel_peer WHERE down AND replies_with_error IS NOT 0
        ) AS w
        JOIN node AS n ON n.node = w.target AND n.auth_required
            AND n.state IN ('answered', 'no_password', 'wrong_password')
        -- A master that can't save replies to PING with MISCONF.
        WHERE w.target NOT IN (SELECT node FROM persistence WHERE 'err' IN (save_status, aof_write_status))
        """
}
