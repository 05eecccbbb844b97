/// Connection attempts from Sentinels to the servers that they monitor, and to each other.
extension ConnectionAttemptSource {
    /// Each Sentinel and server: whether it is considered down, and the time since its last reply and last valid reply.
    private static let watched = """
        SELECT node AS origin, master AS target, down, reply_age_ms, ok_reply_age_ms, down_ms FROM sentinel_master
        UNION ALL
        SELECT node, replica, down, reply_age_ms, ok_reply_age_ms, NULL FROM sentinel_replica
        UNION ALL
        SELECT node, peer, down, NULL, NULL, NULL FROM sentinel_peer
        """

    static let sentinels = [
        // A server that replies to each PING, but never with PONG, is rejecting this Sentinel.
        ConnectionAttemptSource(
            sql: """
                SELECT w.origin, w.target, 'watch' AS purpose, 0 AS age_seconds, 'data' AS layer,
                    CASE WHEN w.down = 0 THEN 'ok'
                        -- A master that reports the role of a replica is marked down, although its replies arrive.
                        WHEN w.ok_reply_age_ms < w.down_ms THEN 'ok'
                        WHEN coalesce(w.ok_reply_age_ms - w.reply_age_ms, 0) <= 3000 THEN 'silent'
                        -- A master that can't save answers PING with MISCONF.
                        WHEN 'err' IN (d.save_status, d.aof_write_status) THEN 'refused_step'
                        WHEN a.failing AND a.result IN ('wrong_password', 'unknown_user', 'user_off') THEN a.result
                        WHEN a.failing THEN 'no_password'
                        WHEN n.state = 'busy' THEN 'busy'
                        WHEN p.value = 'yes' AND NOT is_loopback(w.origin) THEN 'protected'
                        ELSE 'refused_step' END AS result,
                    max(coalesce(w.down_ms, w.ok_reply_age_ms)) / 1000 AS since_seconds,
                    w.origin || ' SENTINEL MASTERS, REPLICAS and SENTINELS' AS source,
                    CASE w.down WHEN 1 THEN w.target || ' s_down' END AS text
                FROM (\(watched)) AS w
                LEFT JOIN node AS n ON n.node = w.target
                LEFT JOIN authentication AS a ON a.origin = w.origin AND a.target = w.target AND a.variant = 'running'
                LEFT JOIN persistence AS d ON d.node = w.target
                LEFT JOIN config AS p ON p.node = w.target AND p.origin = 'live' AND p.name = 'protected-mode'
                GROUP BY w.origin, w.target
                """
        ),
        // If the server doesn't respond to this scan either, the scan's own attempt shows why.
        ConnectionAttemptSource(
            sql: """
                SELECT w.origin, w.target, 'watch' AS purpose, 1 AS probed, 0 AS age_seconds, n.state AS result,
                    'connect to ' || w.target AS source, n.detail AS text
                FROM (\(watched)) AS w
                JOIN node AS n ON n.node = w.target
                    AND (is_connect_failure(n.state) OR n.state = 'unresponsive')
                WHERE w.down = 1 GROUP BY w.origin, w.target
                """
        ),
    ]
}
