import Deployment
import Facts
import GRDB

/// One source of connection attempts: a query over facts that are known already.
///
/// To support a new kind of observation, add a source here or in a file beside this one, and list it in `all`. Its
/// columns:
///
/// * `origin`, `target`, `purpose`, `source`: who connects to whom, why, and where this was observed;
/// * `result`: a raw value of ``ConnectionResult``, which implies the layer; rows with other values are skipped;
/// * `layer`: only for `ok`, the highest layer that works;
/// * `probed`, `since_seconds`, `age_seconds`, `count`, `text`: where known.
struct ConnectionAttemptSource {
    let sql: String

    static let all = [scan, busPorts, redirects] + replication + bus + clients + sentinels + traffic + [hosts]

    func attempts(_ db: Database) throws -> [ConnectionAttemptFact] {
        try db.rows(sql).compactMap { row in
            guard let result = row.text("result").flatMap(ConnectionResult.init),
                let layer = result.layer ?? row.text("layer").flatMap(ConnectionLayer.init),
                let purpose = row.text("purpose").flatMap(ConnectionPurpose.init),
                let origin = row.text("origin"), let target = row.text("target")
            else { return nil }
            return ConnectionAttemptFact(
                origin: origin,
                target: target,
                purpose: purpose,
                layer: layer,
                result: result,
                probed: row.number("probed") == 1,
                sinceSeconds: row.number("since_seconds"),
                ageSeconds: row.number("age_seconds"),
                count: row.number("count"),
                source: row["source"],
                text: row.text("text")
            )
        }
    }

    /// Probes that ran on the nodes' own hosts.
    static let hosts = ConnectionAttemptSource(
        sql: """
            SELECT p.origin, p.node AS target,
                CASE WHEN p.kind = 'peer-client-port' AND r.node IS NOT NULL THEN 'replication' ELSE 'bus' END AS purpose,
                1 AS probed, 0 AS age_seconds, CASE p.result WHEN 'open' THEN 'ok' ELSE p.result END AS result,
                'packets' AS layer, 'connect from the host of ' || p.origin || ' to ' || p.target AS source,
                coalesce(p.detail, replace(p.result, '_', ' ')) AS text
            FROM probe AS p
            LEFT JOIN replica_link AS r ON r.node = p.origin AND r.master = p.node
            -- Large packets are tried at the client port, and those of the bus go the same way.
            WHERE (p.kind = 'peer-bus-port' OR p.kind = 'peer-client-port' AND (r.node IS NOT NULL OR p.result = 'large_lost'))
                -- A slow server misses the deadline of a large packet by chance.
                AND NOT (p.result = 'large_lost' AND p.node IN (SELECT node FROM node WHERE reply_ms > 300))
            """
    )
}

// MARK: - What rcdoctor tried itself

extension ConnectionAttemptSource {
    /// The connection of this scan to each node.
    private static let scan = ConnectionAttemptSource(
        sql: """
            SELECT 'rcdoctor' AS origin, node AS target, 'client' AS purpose, 1 AS probed, 0 AS age_seconds,
                CASE state WHEN 'answered' THEN 'ok' ELSE coalesce(tls_failure, state) END AS result,
                  'permissions' AS layer,
                'connect to ' || node AS source, detail AS text
            FROM node WHERE origin IS NOT 'pasted'
            """
    )

    private static let busPorts = ConnectionAttemptSource(
        sql: """
            SELECT 'rcdoctor' AS origin, node AS target, 'bus' AS purpose, 1 AS probed, 0 AS age_seconds,
                CASE result WHEN 'open' THEN 'ok' ELSE result END AS result, 'packets' AS layer,
                'connect to ' || target AS source, detail AS text
            FROM probe WHERE kind = 'bus-port'
            """
    )

    /// Where clients are sent, if that is not where the scan reached the node.
    private static let redirects = ConnectionAttemptSource(
        sql: """
            SELECT 'rcdoctor' AS origin, node AS target, 'redirect' AS purpose, 1 AS probed, 0 AS age_seconds,
                CASE WHEN result IN ('same_node', 'open') THEN 'ok' ELSE result END AS result,
                CASE result WHEN 'same_node' THEN 'server' ELSE 'packets' END AS layer,
                'connect to ' || target AS source, detail AS text
            FROM probe WHERE kind = 'announced-address'
            """
    )
}

// MARK: - Replicas and their masters

extension ConnectionAttemptSource {
    /// The result that the log line `e` of a replica stands for.
    private static let loggedResult = """
        CASE e.kind
            WHEN 'master-wants-password' THEN 'no_password'
            WHEN 'master-refuses-password' THEN 'wrong_password'
            WHEN 'master-has-no-password' THEN 'no_password_wanted'
            WHEN 'master-denies-user' THEN 'no_permission'
            WHEN 'master-is-protected' THEN 'protected'
            WHEN 'rdb-version-too-new' THEN 'rdb_too_new'
            WHEN 'sync-timeout' THEN CASE WHEN e.text LIKE '%connecting%' THEN 'timed_out' ELSE 'silent' END
            ELSE CASE
                WHEN e.text LIKE '%DB dump file%' OR e.text LIKE '%Opening the temp file%' THEN 'no_room'
                WHEN e.text LIKE '%DB from disk: No such file%' OR e.text LIKE '%DB from disk: Permission%' THEN 'no_room'
                WHEN e.text LIKE '%refused%' THEN 'refused'
                WHEN e.text LIKE '%unreachable%' OR e.text LIKE '%no route%' THEN 'unreachable'
                WHEN e.text LIKE '%certificate%' THEN 'tls_untrusted'
                WHEN e.text LIKE '%ssl%' THEN 'tls'
            END
        END
        """

    /// Whether the replica `l` waits for a full sync, and its master lists it under a name that the scan can't reach.
    private static let awaitsSyncUnderOtherName = """
        l.node IN (SELECT node FROM probe WHERE kind = 'replication-state' AND result = 'handshake')
        AND EXISTS (SELECT 1 FROM attached_replica AS w
            WHERE w.state <> 'online' AND w.replica NOT IN (SELECT node FROM replica_link)
                AND (w.node = l.master OR l.attached IS NULL))
        """

    private static let replication = [
        // The last error in the replica's log, for when only the log is available.
        ConnectionAttemptSource(
            sql: """
                SELECT e.node AS origin, e.peer AS target, 'replication' AS purpose, 0 AS age_seconds, e.count,
                    coalesce(\(loggedResult), 'down') AS result, e.source, e.text
                FROM reported_fault AS e
                WHERE e.kind GLOB 'master-*-*' OR e.kind IN ('rdb-version-too-new', 'sync-timeout', 'sync-failed')
                """
        ),
        // The replica's own report. A down link has no reason; a running full sync has passed authentication. Servers
        // known only from files have no link yet.
        ConnectionAttemptSource(
            sql: """
                SELECT l.node AS origin, l.master AS target, 'replication' AS purpose, 0 AS age_seconds,
                    CASE WHEN a.node IS NOT NULL THEN 'silent'
                        WHEN l.status = 'up' OR l.syncing THEN 'ok'
                        -- A master that missed the end of the link lists the replica as online until repl-timeout.
                        WHEN l.attached AND l.attached_state IS NOT 'online' THEN 'ok'
                        WHEN \(awaitsSyncUnderOtherName) THEN 'ok' ELSE 'down' END AS result,
                    CASE l.status WHEN 'up' THEN 'data' ELSE 'protocol' END AS layer,
                    coalesce(a.lag_seconds, l.down_seconds) AS since_seconds, l.node || ' INFO replication' AS source,
                    'master_link_status:' || l.status || coalesce(', no ACK for ' || a.lag_seconds || ' s', '') AS text
                FROM replica_link AS l
                -- A replica that runs sends an ACK every second. Without them the link stays "up" until repl-timeout.
                LEFT JOIN attached_replica AS a ON a.replica = l.node AND a.node = l.master AND l.status = 'up'
                    AND a.state = 'online' AND a.lag_seconds >= 5
                WHERE l.node NOT IN (SELECT node FROM node WHERE origin = 'predicted')
                """
        ),
        // The replica's credentials: tried from here, or else compared with what the master requires.
        ConnectionAttemptSource(
            sql: """
                SELECT r.node AS origin, r.master AS target, 'replication' AS purpose, 1 AS probed, 0 AS age_seconds,
                    CASE l.result WHEN 'accepted' THEN 'ok' ELSE l.result END AS result, 'login' AS layer,
                    'AUTH to ' || r.master || ' with the credentials of ' || r.node AS source,
                    coalesce(p.detail, replace(l.result, '_', ' ')) AS text
                FROM replica_link AS r
                JOIN authentication AS l ON l.origin = r.node AND l.target = r.master AND l.purpose = 'replication'
                    AND l.variant = 'running'
                LEFT JOIN probe AS p ON p.kind = 'replication-login' AND p.origin = r.node AND p.node = r.master
                """
        ),
        // Commands removed from its master.
        ConnectionAttemptSource(
            sql: """
                SELECT r.node AS origin, r.master AS target, 'replication' AS purpose, 0 AS age_seconds,
                    'refused_step' AS result, r.master || ' rename-command' AS source,
                    group_concat(upper(m.command), ' and ') || ' was renamed or disabled' AS text
                FROM replica_link AS r JOIN missing_command AS m ON m.node = r.master AND m.command IN ('psync', 'replconf')
                GROUP BY r.node
                """
        ),
        // What would block replication, based on both nodes' files.
        ConnectionAttemptSource(
            sql: """
                SELECT r.node AS origin, r.master AS target, 'replication' AS purpose, 1 AS probed, 0 AS age_seconds,
                    p.result, r.node || ' and ' || r.master || ', by their files' AS source, p.detail AS text
                FROM replica_link AS r
                JOIN probe AS p ON p.kind = 'replication-start' AND p.origin = r.node AND p.node = r.master
                """
        ),
        // The replica awaits a reply to its SYN or its handshake. A rejected replica also passes through both states.
        ConnectionAttemptSource(
            sql: """
                SELECT p.node AS origin, l.master AS target, 'replication' AS purpose, 0 AS age_seconds,
                    CASE p.result WHEN 'connecting' THEN 'timed_out' WHEN 'handshake' THEN 'unresponsive' END AS result,
                    p.node || ' ROLE' AS source, p.result AS text
                FROM probe AS p JOIN replica_link AS l ON l.node = p.node
                LEFT JOIN probe AS t ON t.kind = 'replication-login' AND t.origin = p.node
                LEFT JOIN authentication AS a ON a.origin = p.node AND a.target = l.master AND a.purpose = 'replication'
                    AND a.variant = 'running' AND a.result NOT IN ('accepted', 'unknown')
                WHERE p.kind = 'replication-state' AND t.result IS NOT 'error' AND a.origin IS NULL
                """
        ),
        // The latest error in the replica's log.
        ConnectionAttemptSource(
            sql: """
                SELECT e.node AS origin, r.master AS target, 'replication' AS purpose, e.age_seconds, e.count,
                    \(loggedResult) AS result,
                    e.node || ' log' AS source, e.text
                FROM log_event AS e
                JOIN replica_link AS r ON r.node = e.node
                WHERE e.since_start IS NOT 0 AND e.kind IN ('master-wants-password', 'master-refuses-password',
                    'master-has-no-password', 'master-denies-user', 'master-is-protected', 'rdb-version-too-new',
                    'sync-timeout', 'sync-failed', 'disk-full')
                    -- While the servers were stopped one after the other, each lost its master.
                    AND NOT (e.kind IN ('sync-timeout', 'sync-failed')
                        AND e.node IN (SELECT node FROM node WHERE origin = 'predicted'))
                    AND NOT EXISTS (SELECT 1 FROM log_event AS s
                        WHERE s.node = e.node AND s.kind = 'synced' AND s.last_at > e.last_at)
                """
        ),
        // The master disconnects a replica whose output buffer grows too large.
        ConnectionAttemptSource(
            sql: """
                SELECT r.node AS origin, r.master AS target, 'replication' AS purpose, e.age_seconds, e.recent_count AS count,
                    'cut_off' AS result, r.master || ' log' AS source, e.text
                FROM log_event AS e JOIN replica_link AS r ON r.master = e.node AND r.status = 'down'
                WHERE e.since_start IS NOT 0 AND e.kind = 'replica-buffer-overflow' AND e.age_seconds < 600
                    -- An overflow from before this outage has not caused it.
                    AND e.age_seconds <= coalesce(r.down_seconds, 600) + 5
                    -- The line may name a replica on another host, which has recovered since.
                    AND NOT EXISTS (SELECT 1 FROM replica_link AS o
                        WHERE o.master = r.master AND o.status = 'up' AND host_of(o.node) <> host_of(r.node)
                            AND instr(e.text, ' addr=' || host_of(o.node) || ':'))
                """
        ),
    ]
}

// MARK: - Nodes among themselves

extension ConnectionAttemptSource {
    private static let bus = [
        // Pings pending for longer than servers wait before they reconnect.
        ConnectionAttemptSource(
            sql: """
                SELECT s.observer AS origin, s.node AS target, 'bus' AS purpose, 0 AS age_seconds,
                    'silent' AS result, s.ping_age_ms / 1000 AS since_seconds, s.observer || ' CLUSTER NODES' AS source,
                    'ping unanswered for ' || (s.ping_age_ms / 1000) || ' s' AS text
                FROM bus_silence AS s JOIN node AS o ON o.node = s.observer
                WHERE s.ping_age_ms > coalesce(o.node_timeout_ms, 15000)
                """
        ),
        ConnectionAttemptSource(
            sql: """
                SELECT b.observer AS origin, b.node AS target, 'bus' AS purpose, 0 AS age_seconds, 'silent' AS result,
                    b.observer || ' CLUSTER NODES' AS source, b.node || ' ' || b.health AS text
                FROM blind_spot AS b WHERE b.health IN ('pfail', 'fail')
                """
        ),
        // How far the observer's own connection gets, if its pings are pending.
        ConnectionAttemptSource(
            sql: """
                SELECT l.observer AS origin, l.peer AS target, 'bus' AS purpose, 0 AS age_seconds,
                    CASE WHEN l.made THEN 'ok' ELSE 'timed_out' END AS result, 'packets' AS layer,
                    l.observer || ' CLUSTER LINKS' AS source,
                    CASE WHEN l.made THEN 'connected' ELSE 'connecting' END AS text
                FROM bus_silence AS s
                JOIN bus_link AS l ON l.observer = s.observer AND l.peer = s.node AND l.direction = 'to'
                -- A node keeps an old link as long as the peer's own pings arrive, even if a firewall now blocks it.
                WHERE NOT l.made OR l.made AND coalesce(l.age_ms, 0) <= s.ping_age_ms + 1000
                """
        ),
    ]
}

// MARK: - Clients

extension ConnectionAttemptSource {
    private static let clients = [
        ConnectionAttemptSource(
            sql: """
                SELECT client_host AS origin, node AS target, 'client' AS purpose, cast(min(age_seconds) AS INTEGER) AS age_seconds,
                    sum(count) AS count, CASE reason WHEN 'auth' THEN 'wrong_password' ELSE 'no_permission' END AS result,
                    node || ' ACL LOG' AS source, 'user ' || user || ', ' || reason || coalesce(' ' || object, '') AS text
                FROM acl_log WHERE client_host IS NOT NULL
                GROUP BY client_host, node, reason = 'auth'
                """
        ),
        // Counters give the total; an increase during the scan shows that it is ongoing.
        ConnectionAttemptSource(
            sql: """
                SELECT 'clients' AS origin, e.node AS target, 'client' AS purpose, e.count,
                    CASE WHEN r.difference > 0 THEN 0 END AS age_seconds,
                    CASE e.error WHEN 'NOAUTH' THEN 'no_password' WHEN 'WRONGPASS' THEN 'wrong_password'
                        WHEN 'NOPERM' THEN 'no_permission' WHEN 'NOSCRIPT' THEN 'no_script' WHEN 'BUSY' THEN 'busy'
                        WHEN 'LOADING' THEN 'loading' END AS result,
                    e.node || ' INFO errorstats' AS source, 'errorstat_' || e.error || ':count=' || e.count AS text
                FROM error_stat AS e LEFT JOIN rate AS r ON r.node = e.node AND r.name = 'errorstat_' || e.error
                WHERE result IS NOT NULL
                """
        ),
    ]
}
