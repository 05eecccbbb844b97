import Deployment
package import Facts
package import GRDB

/// Decides which recorded failures are no longer happening.
package enum PastFailureDerivation: Derivation {
    /// The delay of a scan's second check, so a failure that ended before the scan is at least this old by then.
    private static let quietSeconds = 2

    package static func derive(from db: Database) throws -> [PastFailureFact] {
        try [logLines, denials, authentications].flatMap { source in
            try db.rows("SELECT * FROM (\(source)) WHERE quiet_seconds >= \(quietSeconds)").map { row in
                PastFailureFact(
                    node: row["node"],
                    source: row["source"],
                    name: row["name"],
                    client: row.text("client"),
                    endedBy: row.text("ended_by")
                )
            }
        }
    }

    /// A log without its running server does not show what happened after its last line.
    private static let logLines = """
        SELECT e.node, 'log_event' AS source, e.kind AS name,
            min(e.age_seconds - coalesce(l.seconds_since_read, 0)) AS quiet_seconds
        FROM log_event AS e LEFT JOIN server_log AS l ON l.node = e.node AND l.file = e.file
        WHERE e.node IS NOT NULL AND e.level = 'warning' AND (SELECT kind FROM run) = 'live'
        GROUP BY e.node, e.kind
        """

    private static let denials = """
        SELECT node, 'acl_log' AS source, reason AS name, user AS client, min(age_seconds) AS quiet_seconds
        FROM acl_log WHERE reason <> 'auth' GROUP BY node, reason, user
        """

    /// A connection is only known to be authenticated once it has done more than AUTH; its age is in whole seconds.
    private static let authentications = """
        WITH latest AS (
            SELECT node, client_host, user, min(age_seconds) AS age_seconds FROM acl_log
            WHERE reason = 'auth' GROUP BY node, client_host
        )
        SELECT l.node, 'acl_log' AS source, 'auth' AS name, l.client_host AS client, l.age_seconds AS quiet_seconds,
            CASE WHEN max(c.kind = 'replica' OR c.sentinel IS NOT NULL) THEN 'member'
                WHEN l.age_seconds > max(5, min(c.age_seconds)) THEN 'client' END AS ended_by
        FROM latest AS l
        LEFT JOIN client AS c ON c.node = l.node AND c.host = l.client_host AND c.user = l.user AND c.own IS NOT 1
            AND c.age_seconds <= l.age_seconds + 1 AND lower(c.command) NOT IN ('auth', 'hello', 'null')
        GROUP BY l.node, l.client_host
        """
}
