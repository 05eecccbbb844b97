import Facts
import GRDB

/// A synthetic store for a large cluster: half masters, half replicas, four nodes per host, realistic row counts and
/// values in all tables, and a few faults.
///
/// Written by SQLite itself from a list of nodes, since a thousand nodes have half a million rows.
enum GeneratedStore {
    static func make(nodes: Int) throws -> FactStore {
        let store = try FactStore()
        try store.database.write { db in
            try db.execute(
                sql: """
                    CREATE TEMP TABLE g (
                        i INTEGER PRIMARY KEY, node TEXT, host TEXT, id TEXT, role TEXT, master_i INTEGER, master TEXT,
                        master_id TEXT, slots TEXT, slot_count INTEGER, epoch INTEGER, odd INTEGER
                    );
                    CREATE TEMP TABLE k (j INTEGER PRIMARY KEY);
                    INSERT INTO k WITH RECURSIVE s(j) AS (SELECT 0 UNION ALL SELECT j + 1 FROM s WHERE j < 299)
                        SELECT j FROM s;
                    """
            )
            try fillNodes(db, nodes: nodes)
            for statement in base + settings + traffic + derived + hostTables {
                try db.execute(sql: statement)
            }
            try db.execute(sql: "DROP TABLE temp.g; DROP TABLE temp.k")
        }
        return store
    }

    /// The first half are masters with equal shares of the slots, the second half their replicas; one in 50 deviates.
    private static func fillNodes(_ db: Database, nodes: Int) throws {
        let masters = max(1, nodes / 2)
        let insert = try db.makeStatement(
            sql: "INSERT INTO g VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)"
        )
        func host(_ index: Int) -> String { "10.\(index / 1000).\(index / 4 % 250).\(index / 4 % 200 + 1)" }
        func address(_ index: Int) -> String { "\(host(index)):\(7000 + index % 4)" }
        func id(_ index: Int) -> String {
            String(("000000000000000000000000000000000000" + String(index)).suffix(40)) + "a"
        }
        for index in 0..<nodes {
            let isMaster = index < masters
            let master = isMaster ? index : index - masters
            let first = master * 16384 / masters
            let last = (master + 1) * 16384 / masters - 1
            try insert.execute(arguments: [
                index, address(index), host(index), id(index), isMaster ? "master" : "replica", isMaster ? nil : master,
                isMaster ? nil : address(master), isMaster ? nil : id(master), isMaster ? "\(first)-\(last)" : "",
                isMaster ? last - first + 1 : 0, master + 1, index % 50 == 7 ? 1 : 0,
            ])
        }
    }
}

extension GeneratedStore {
    /// The run, its nodes, and their views of the cluster.
    static let base = [
        """
        INSERT INTO run (started, kind, targets, tool_version, timeout_ms)
        SELECT '2026-01-01T00:00:00Z', 'live', node, '1.0.0', 3000 FROM g WHERE i = 0
        """,
        """
        INSERT INTO collection (node, collector, status, ms)
        SELECT g.node, c.name, CASE WHEN g.odd AND c.name <> 'connect' THEN 'denied' ELSE 'ok' END, 1.5
        FROM g, (
            SELECT 'connect' AS name UNION SELECT 'INFO' UNION SELECT 'CONFIG GET' UNION SELECT 'CLUSTER NODES'
            UNION SELECT 'CLUSTER INFO' UNION SELECT 'CLIENT LIST' UNION SELECT 'SLOWLOG' UNION SELECT 'LATENCY'
            UNION SELECT 'ACL LIST' UNION SELECT 'ACL LOG' UNION SELECT 'MODULE LIST' UNION SELECT 'CLUSTER LINKS'
            UNION SELECT 'CLUSTER SLOTS' UNION SELECT 'CLUSTER SHARDS'
            UNION SELECT 'FUNCTION LIST' UNION SELECT 'CLUSTER SLOT-STATS'
            UNION SELECT 'bus port probe' UNION SELECT 'login probe' UNION SELECT 'announced address probe'
            UNION SELECT 'CLUSTER COUNTKEYSINSLOT' UNION SELECT 'host' UNION SELECT 'server log' UNION SELECT 'config file'
            UNION SELECT 'nodes.conf' UNION SELECT 'aclfile' UNION SELECT 'data files' UNION SELECT 'COMMANDLOG'
        ) AS c
        """,
        """
        INSERT INTO node (node, host, port, id, state, seed, connect_ms, reply_ms, flavour, version, version_num,
            cluster_enabled, role, auth_required, known_nodes, slots_owned, keys, uptime_seconds, config_file, bus_port,
            node_timeout_ms, user, shard_id, command_count)
        SELECT node, host, 7000 + i % 4, id, CASE WHEN i % 100 = 57 THEN 'refused' ELSE 'answered' END, i = 0, 0.3, 4.0,
            'redis', '7.2.6', 70206, 1, role, 1, (SELECT count(*) FROM g), slot_count, 100000 + i * 10, 500000 + i,
            '/etc/redis/' || (7000 + i % 4) || '.conf', 17000 + i % 4, 15000, 'default', 'shard-' || coalesce(master_i, i),
            241
        FROM g
        """,
        """
        INSERT INTO cluster_info (node, state, slots_assigned, slots_ok, slots_pfail, slots_fail, known_nodes, size,
            current_epoch, my_epoch, messages_sent, publish_sent, links_over_limit)
        SELECT node, 'ok', 16384, 16384, 0, 0, (SELECT count(*) FROM g), (SELECT count(*) FROM g WHERE role = 'master'),
            1000, epoch, 1000000, 1000, 0
        FROM g
        """,
        """
        INSERT INTO node_view (node_view, subject_id, subject, role, health, connected, master_id, config_epoch, slots, observers,
            is_consensus, own)
        SELECT i, id, node, role, 'ok', 1, master_id, epoch, slots, (SELECT count(*) - 1 FROM g), 1, 0 FROM g
        UNION ALL SELECT 10000 + i, id, node, role, 'ok', 1, master_id, epoch, slots, 1, 0, 1 FROM g
        UNION ALL SELECT 20000 + i, id, node, role, CASE i % 3 WHEN 0 THEN 'fail' ELSE 'pfail' END, 0, master_id, epoch,
            slots, 20, 0, 0 FROM g WHERE odd
        """,
        """
        INSERT INTO disagreement (observer, subject_id, node_view)
        SELECT o.node, s.id, 20000 + s.i FROM g AS s JOIN g AS o ON o.i % 50 = 3 WHERE s.odd
        """,
        """
        INSERT INTO unaware (observer, subject_id) SELECT o.node, s.id FROM g AS s JOIN g AS o ON o.i = s.i + 1 WHERE s.odd
        """,
        """
        INSERT INTO member (id, node, role, master_id, master, slot_count, slots, config_epoch, observers, fail_votes,
            pfail_votes, disconnected_votes, answered, elsewhere)
        SELECT id, node, role, master_id, master, slot_count, slots, epoch, (SELECT count(*) - 1 FROM g), 0,
            odd * 20, odd * 20, i % 100 <> 57, 0
        FROM g
        """,
        """
        INSERT INTO shard (master, master_id, slots, slot_count, replicas, live_replicas, master_alive)
        SELECT node, id, slots, slot_count, 1, 1, 1 FROM g WHERE role = 'master'
        """,
        """
        INSERT INTO bus_silence (observer, node, ping_age_ms, pong_age_ms)
        SELECT o.node, s.node, 0, 900 FROM g AS o JOIN g AS s ON s.i BETWEEN o.i + 1 AND o.i + 3
        """,
        """
        INSERT INTO bus_link (observer, peer_id, peer, direction, age_ms, buffer_bytes, waiting_bytes)
        SELECT o.node, s.id, s.node, d.direction, 400000 + s.i, 0, 0
        FROM g AS o JOIN g AS s ON s.i BETWEEN o.i + 1 AND o.i + 20,
            (SELECT 'to' AS direction UNION SELECT 'from') AS d
        """,
        """
        INSERT INTO advertised_endpoint (source, id, node, endpoint, port, role, health, replication_offset, shard_no, observers)
        SELECT s.source, id, node, host, 7000 + i % 4, role, 'online', 1000, coalesce(master_i, i), 999
        FROM g, (SELECT 'CLUSTER SLOTS' AS source UNION SELECT 'CLUSTER SHARDS') AS s
        """,
        """
        INSERT INTO address_claim (id, node, address, bus_port, observers, own, answers_id, result)
        SELECT id, node, node, 17000 + i % 4, 999, 1, id, 'member' FROM g
        """,
        """
        INSERT INTO nodes_conf (node, origin, file, real_path, state, problems, my_id, slots, known_nodes, current_epoch)
        SELECT node, node, '/data/' || i || '/nodes.conf', '/data/' || i || '/nodes.conf', 'ok', 0, id, slots, 1000, 1000
        FROM g WHERE i % 4 = 0
        """,
        """
        INSERT INTO nodes_conf_member (node, file, id, address, is_self, role, master_id, flags, slots, slot_count,
            config_epoch)
        SELECT o.node, '/data/' || o.i || '/nodes.conf', s.id, s.node, o.i = s.i, s.role, s.master_id, s.role, s.slots,
            s.slot_count, s.epoch
        FROM g AS o JOIN g AS s ON s.i BETWEEN o.i AND o.i + 50 WHERE o.i % 4 = 0
        """,
    ]
}

extension GeneratedStore {
    /// Typical production settings, padded to the roughly 300 entries of a real CONFIG GET reply.
    private static let directives = """
        SELECT 'masteruser' AS name, '' AS value UNION SELECT 'timeout', '0' UNION SELECT 'tcp-keepalive', '300'
        UNION SELECT 'cluster-migration-barrier', '1' UNION SELECT 'cluster-allow-replica-migration', 'yes'
        UNION SELECT 'protected-mode', 'yes' UNION SELECT 'bind', '0.0.0.0' UNION SELECT 'enable-debug-command', 'no'
        UNION SELECT 'cluster-require-full-coverage', 'yes' UNION SELECT 'cluster-link-sendbuf-limit', '0'
        UNION SELECT 'cluster-announce-ip', '' UNION SELECT 'cluster-announce-port', '0'
        UNION SELECT 'cluster-announce-bus-port', '0' UNION SELECT 'cluster-port', '0'
        UNION SELECT 'cluster-announce-hostname', '' UNION SELECT 'cluster-preferred-endpoint-type', 'ip'
        UNION SELECT 'replica-ignore-maxmemory', 'yes' UNION SELECT 'replica-announce-ip', ''
        UNION SELECT 'save', '3600 1' UNION SELECT 'replica-serve-stale-data', 'yes' UNION SELECT 'appendonly', 'yes'
        UNION SELECT 'repl-ping-replica-period', '10' UNION SELECT 'repl-timeout', '60'
        UNION SELECT 'min-replicas-to-write', '0' UNION SELECT 'min-replicas-max-lag', '10'
        UNION SELECT 'maxclients', '10000' UNION SELECT 'tcp-backlog', '511' UNION SELECT 'maxmemory', '8589934592'
        UNION SELECT 'maxmemory-policy', 'noeviction' UNION SELECT 'repl-backlog-size', '1048576'
        UNION SELECT 'cluster-node-timeout', '15000' UNION SELECT 'hz', '10' UNION SELECT 'dir', '/data'
        UNION SELECT 'cluster-replica-validity-factor', '10' UNION SELECT 'cluster-replica-no-failover', 'no'
        UNION SELECT 'tls-cluster', 'no' UNION SELECT 'tls-replication', 'no' UNION SELECT 'port', '7000'
        UNION SELECT 'setting-' || j, '1' FROM k WHERE j < 260
        """

    static let settings = [
        """
        INSERT INTO config (node, name, value, origin)
        SELECT g.node, c.name, c.value, 'live' FROM g, (\(directives)) AS c
        """,
        """
        INSERT INTO config (node, name, value, origin, file, line)
        SELECT g.node, c.name, c.value, '/etc/redis/' || g.i || '.conf', '/etc/redis/' || g.i || '.conf', 1
        FROM g, (\(directives)) AS c WHERE c.name NOT LIKE 'setting-%'
        """,
        """
        INSERT INTO secret (node, name, is_set, value_no, origin)
        SELECT g.node, s.name, s.name <> 'tls-key-file-pass', 1 + (g.i = 13), o.origin
        FROM g, (SELECT 'requirepass' AS name UNION SELECT 'masterauth' UNION SELECT 'tls-key-file-pass') AS s
        JOIN (SELECT i, NULL AS origin FROM g UNION ALL SELECT i, '/etc/redis/' || i || '.conf' FROM g) AS o ON o.i = g.i
        """,
        """
        INSERT INTO config_file (node, file, folder, host, port, bus_port, cluster_enabled, nodes_file, data_folder, readable,
            complete)
        SELECT node, '/etc/redis/' || i || '.conf', '/etc/redis', host, 7000 + i % 4, 17000 + i % 4, 1, 'nodes.conf',
            '/data/' || i, 1, 1
        FROM g
        """,
        """
        INSERT INTO config_port (node, file, host, port, use, source)
        SELECT node, '/etc/redis/' || i || '.conf', host, 7000 + i % 4 + u.d, u.use, 'told'
        FROM g, (SELECT 'client' AS use, 0 AS d UNION SELECT 'bus', 10000) AS u
        """,
        """
        INSERT INTO config_drift (node, name, value, usual, nodes_usual, nodes, kind)
        SELECT node, 'maxmemory', '1', '8589934592', 980, 1000, 'danger' FROM g WHERE odd
        """,
        """
        INSERT INTO config_difference (node, name, running, written, file, line, secret, lost_on_restart)
        SELECT node, 'maxmemory', '2', '1', '/etc/redis/' || i || '.conf', 3, 0, 1 FROM g WHERE odd
        """,
        """
        INSERT INTO runs_from (node, file, read) SELECT node, '/etc/redis/' || i || '.conf', 1 FROM g
        """,
        """
        INSERT INTO output_limit (node, kind, hard_bytes, soft_bytes, soft_seconds)
        SELECT g.node, c.kind, 268435456, 67108864, 60
        FROM g, (SELECT 'normal' AS kind UNION SELECT 'replica' UNION SELECT 'pubsub') AS c
        """,
        """
        INSERT INTO acl_user (node, origin, user, is_on, nopass, passwords, password_no, commands, keys, channels, selectors,
            rules_no, can_replicate, dangerous)
        SELECT g.node, 'live', u.user, 1, 0, 1, 1, '+@all', '~*', '&*', 0, 1, 1, u.user = 'default'
        FROM g, (SELECT 'default' AS user UNION SELECT 'app' UNION SELECT 'replica' UNION SELECT 'metrics') AS u
        """,
        """
        INSERT INTO acl_log (node, reason, context, user, client_host, count, age_seconds)
        SELECT g.node, 'auth', 'toplevel', 'app', '10.9.' || k.j || '.1', 3, 60.0 FROM g JOIN k ON k.j < 5
        """,
        """
        INSERT INTO module (node, name, version) SELECT node, 'search', 20811 FROM g
        """,
        """
        INSERT INTO function_library (node, name, engine, functions, code_no)
        SELECT g.node, 'library-' || k.j, 'LUA', 3, k.j FROM g JOIN k ON k.j < 3
        """,
    ]
}
