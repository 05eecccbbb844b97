import GRDB

/// Facts that are true of many healthy servers, and that have no part in any recorded fault.
///
/// Each statement adds its facts to the node `:node`.
struct Bystander: CustomStringConvertible {
    let description: String
    private let statements: [String]

    init(_ description: String, _ statements: String...) {
        self.description = description
        self.statements = statements
    }

    func add(to node: String, in db: Database) throws {
        for sql in statements { try db.execute(sql: sql, arguments: ["node": node]) }
    }

    /// States that are worth a warning at most.
    static let harmless = [
        Bystander(
            "an idle MONITOR",
            """
            INSERT INTO client (node, client_id, host, kind, flags, age_seconds, idle_seconds, command, output_bytes, own)
            VALUES (:node, 900001, '192.0.2.7', 'monitor', 'O', 86400, 0, 'monitor', 0, 0)
            """
        ),
        Bystander(
            "cold pages in swap",
            "UPDATE host_process SET swap_bytes = 70000000 WHERE node = :node AND coalesce(swap_bytes, 0) = 0"
        ),
        Bystander(
            "a large value that was read yesterday",
            """
            INSERT INTO slow_entry (node, kind, age_seconds, bytes, command, arguments)
            VALUES (:node, 'large-reply', 70000, 9000000, 'getdel', 2)
            """
        ),
        Bystander(
            "a small backlog",
            "UPDATE info SET value = '524288' WHERE node = :node AND field = 'repl_backlog_size' AND value + 0 > 524288"
        ),
        Bystander(
            "many small scripts",
            """
            UPDATE info SET value = '1500'
            WHERE node = :node AND field = 'number_of_cached_scripts' AND value + 0 < 1000
                AND node NOT IN (SELECT node FROM info WHERE field = 'errorstat_NOSCRIPT')
            """
        ),
        Bystander(
            "idle connections",
            """
            WITH RECURSIVE id(value) AS (SELECT 1 UNION ALL SELECT value + 1 FROM id WHERE value < 200)
            INSERT INTO client (node, client_id, host, kind, flags, age_seconds, idle_seconds, command, own)
            SELECT :node, 910000 + value, '192.0.2.8', 'normal', 'N', 90000, 80000, 'get', 0 FROM id
            WHERE :node NOT IN (SELECT node FROM config WHERE name = 'maxclients' AND value + 0 < 10000)
            """
        ),
    ]

    /// Events that ended long before the scan.
    static let oldEvents = [
        Bystander(
            "a long KEYS 40 minutes ago",
            """
            INSERT INTO slow_entry (node, kind, age_seconds, duration_us, command, arguments, client_host)
            VALUES (:node, 'slow', 2400, 20000000, 'hkeys', 2, '192.0.2.9')
            """
        ),
        Bystander(
            "an expiry spike 50 minutes ago",
            "INSERT INTO latency_event VALUES (:node, 'expire-del', 3000, 150, 150)"
        ),
        Bystander(
            "a crash five hours ago",
            """
            INSERT INTO log_event (node, file, kind, level, count, last_at, age_seconds, recent_count, since_start, text)
            SELECT :node, '/old.log', 'crash', 'warning', 1, '2020-01-01T00:00:00', 18000, 0, 0, 'BUG REPORT START'
            WHERE :node NOT IN (SELECT node FROM log_event WHERE kind = 'crash' AND node IS NOT NULL)
            """
        ),
        Bystander(
            "a wrong password 20 minutes ago",
            "INSERT INTO acl_log VALUES (:node, 'auth', 'toplevel', 'AUTH', 'default', '192.0.2.10', 50, 1200)"
        ),
        Bystander(
            "a container that was killed for memory this morning",
            """
            UPDATE pod SET restarts = 1, reason = 'OOMKilled', exit_code = 137, age_seconds = 20000
            WHERE node = :node AND state = 'running' AND coalesce(restarts, 0) = 0
            """
        ),
    ]
}
