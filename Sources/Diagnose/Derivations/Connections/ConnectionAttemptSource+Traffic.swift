/// Connection attempts seen in captures, for nodes that were also scanned.
extension ConnectionAttemptSource {
    /// SQL for the seconds between a party's last packet and the scan.
    private static let age = "max(0, strftime('%s', (SELECT started FROM run LIMIT 1)) - strftime('%s', t.last_at))"

    static let traffic = [
        ConnectionAttemptSource(
            sql: """
                SELECT coalesce(t.replica, t.client) AS origin, t.node AS target, t.count, \(age) AS age_seconds,
                    CASE t.is_replica WHEN 1 THEN 'replication' ELSE 'client' END AS purpose,
                    CASE t.outcome WHEN 'too_many_clients' THEN 'max_clients' ELSE t.outcome END AS result,
                    'captured authentication at ' || t.node AS source, 'first in frame ' || t.first_frame AS text
                FROM traffic_login AS t JOIN node AS n ON n.node = t.node
                -- A connection whose start the capture lacks is one more of a replica that is named.
                WHERE t.replica IS NOT NULL OR t.is_replica = 0 OR NOT EXISTS (
                    SELECT 1 FROM traffic_login AS k WHERE k.client = t.client AND k.node = t.node AND k.replica IS NOT NULL
                )
                """
        ),
        ConnectionAttemptSource(
            sql: """
                SELECT t.client AS origin, t.server AS target, 'client' AS purpose, t.count, \(age) AS age_seconds,
                    CASE t.outcome WHEN 'refused' THEN 'refused' ELSE 'timed_out' END AS result,
                    'captured connection to ' || t.server AS source, 'first in frame ' || t.first_frame AS text
                FROM connect_failure AS t JOIN node AS n ON n.node = t.server
                WHERE t.bus = 0 AND (t.outcome = 'refused' OR t.syns > 1)
                """
        ),
        // Getting replies means that all layers work.
        ConnectionAttemptSource(
            sql: """
                SELECT t.client_host AS origin, t.server AS target, 'client' AS purpose, sum(t.replies) AS count,
                    min(\(age)) AS age_seconds, 'ok' AS result, 'server' AS layer,
                    'captured replies of ' || t.server AS source
                FROM flow AS t JOIN node AS n ON n.node = t.server
                WHERE t.kind = 'resp' AND t.replies > 0 GROUP BY t.client_host, t.server
                """
        ),
    ]
}
