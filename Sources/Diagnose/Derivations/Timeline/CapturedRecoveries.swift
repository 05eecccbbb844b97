import GRDB

/// Sets `is_over` for the failures in a capture that a later success has refuted.
///
/// One client's failures may alternate with another's successes. A success therefore counts only once the failure has
/// stayed away for five of its usual intervals, and for at least a second.
enum CapturedRecoveries {
    static func mark(in db: Database) throws {
        guard try Bool.fetchOne(db, sql: "SELECT EXISTS (SELECT 1 FROM capture_quality)") == true else { return }
        for sql in [errors, logins, connectionAttempts] { try db.execute(sql: sql) }
    }

    /// SQL for the Julian day from which a success counts.
    private static func quietAfter(first: String, last: String, count: String) -> String {
        "julianday(\(last)) + max(1.0 / 86400, 5 * (julianday(\(last)) - julianday(\(first))) / max(1, \(count) - 1))"
    }

    /// Only errors that follow from a state can end; a request for a key of the wrong type would fail again.
    private static let errors = """
        WITH error AS MATERIALIZED (
            SELECT rowid AS id, *, iif(code IN ('NOPERM', 'NOSCRIPT', 'READONLY'), client, '') AS party
            FROM traffic_error WHERE code IN ('BUSY', 'CLUSTERDOWN', 'LOADING', 'MASTERDOWN', 'MISCONF', 'NOPERM',
                'NOREPLICAS', 'NOSCRIPT', 'OOM', 'READONLY', 'TRYAGAIN')
        ), failure AS MATERIALIZED (
            SELECT node, code, party, \(quietAfter(first: "min(first_at)", last: "max(last_at)", count: "sum(count)")) AS quiet
            FROM error GROUP BY node, code, party
        ), last_error AS MATERIALIZED (
            SELECT client, node, command, max(last_frame) AS frame FROM traffic_error GROUP BY client, node, command
        ), success AS MATERIALIZED (
            -- A miss is a success too, but has no time of its own.
            SELECT c.client, c.node, c.command, c.writes, julianday(
                iif(c.replies = c.calls AND c.last_frame > coalesce(e.frame, 0), c.last_at, c.last_success_at)) AS at
            FROM traffic_command AS c LEFT JOIN last_error AS e ON (e.client, e.node, e.command) = (c.client, c.node, c.command)
        ), by_node AS MATERIALIZED (
            SELECT node, command, '' AS party, max(at) AS at FROM success GROUP BY node, command
            UNION ALL SELECT node, command, client, at FROM success
        ), ended AS MATERIALIZED (
            SELECT f.node, f.code, f.party
            FROM failure AS f JOIN error AS e ON (e.node, e.code, e.party) = (f.node, f.code, f.party)
            JOIN by_node AS s ON (s.node, s.command, s.party) = (e.node, e.command, e.party) AND s.at >= f.quiet
            UNION
            -- A client that has found the master writes to another node.
            SELECT f.node, f.code, f.party
            FROM failure AS f JOIN success AS s ON s.client = f.party AND s.writes AND s.at >= f.quiet
            WHERE f.code = 'READONLY'
        )
        UPDATE traffic_error SET is_over = rowid IN (SELECT id FROM error WHERE (node, code, party) IN ended)
        """

    private static let logins = """
        WITH connection AS MATERIALIZED (
            SELECT client_host AS client, server AS node, max(first_at) AS answered_at,
                max(iif(sent_password OR served > 0, first_at, '')) AS admitted_at,
                max(iif(sent_password AND replies > errors + 1, first_at, '')) AS authenticated_at,
                julianday(max(last_at)) AS last
            FROM flow WHERE kind IN ('resp', 'replication') AND server_bytes > 0 GROUP BY client_host, server
        ), sync AS MATERIALIZED (
            SELECT replica AS client, replica_port AS port, master AS node, max(at) AS at
            FROM resync WHERE answer IN ('full', 'partial', 'second_channel') GROUP BY replica, replica_port, master
        ), refusal AS MATERIALIZED (
            SELECT node, max(last_at) AS last_at FROM traffic_login WHERE outcome = 'protected' GROUP BY node
        ), ended AS (
            SELECT l.rowid FROM traffic_login AS l JOIN sync AS s ON (s.client, s.node) = (l.client, l.node)
            WHERE l.is_replica AND s.at > l.last_at AND coalesce(port_of(l.replica) = s.port, 1)
            UNION
            -- Protected mode refuses every connection from another host.
            SELECT l.rowid FROM traffic_login AS l JOIN refusal AS r ON r.node = l.node
            WHERE l.outcome = 'protected' AND r.node IN (
                SELECT c.node FROM connection AS c JOIN refusal AS p ON p.node = c.node
                WHERE c.answered_at > p.last_at AND NOT is_loopback(c.client))
            UNION
            SELECT l.rowid FROM traffic_login AS l JOIN connection AS c ON (c.client, c.node) = (l.client, l.node)
            WHERE NOT l.is_replica AND c.last >= \(quietAfter(first: "l.first_at", last: "l.last_at", count: "l.count"))
                AND l.last_at < CASE l.outcome WHEN 'too_many_clients' THEN c.answered_at
                    WHEN 'no_password' THEN c.admitted_at WHEN 'wrong_password' THEN c.authenticated_at END
        )
        UPDATE traffic_login SET is_over = rowid IN ended
        """

    private static let connectionAttempts = """
        WITH established AS MATERIALIZED (
            SELECT client_host AS client, server, max(first_at) AS first_at, julianday(max(last_at)) AS last
            FROM flow WHERE handshake = 'answered' GROUP BY client_host, server
        )
        UPDATE connect_failure SET is_over = rowid IN (
            SELECT c.rowid FROM connect_failure AS c JOIN established AS e ON (e.client, e.server) = (c.client, c.server)
            WHERE e.first_at > c.last_at AND e.last >= \(quietAfter(first: "c.first_at", last: "c.last_at", count: "c.count")))
        """
}
