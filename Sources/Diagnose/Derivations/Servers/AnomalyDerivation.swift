import Deployment
package import Facts
package import GRDB

/// Detects deviations from a healthy server without interpreting them.
package enum AnomalyDerivation: Derivation {
    package static func derive(from db: Database) throws -> [AnomalyFact] {
        try (statuses + errors).map { sql in try db.rows(sql) }.joined().map { row in
            AnomalyFact(node: row["node"], name: row["name"], source: row["source"], text: row["text"])
        }
    }

    private static let statuses = [
        """
        SELECT node, field AS name, node || ' INFO ' || section AS source, field || ':' || value AS text
        FROM info WHERE field GLOB '*_status' AND value NOT IN ('ok', 'up', '')
            -- A link is also down during a sync. The next query has the links that a master rejects.
            AND field <> 'master_link_status'
        """,
        """
        SELECT origin AS node, 'master_link_status' AS name, origin || ' INFO replication' AS source,
            'master_link_status:down' AS text
        FROM broken_connection WHERE purpose = 'replication' AND layer IN ('login', 'permissions')
            AND origin IN (SELECT node FROM replica_link WHERE status = 'down')
        """,
        """
        SELECT node, 'tracking' AS name, node || ' CLIENT LIST' AS source,
            count(*) || ' client(s) with flag R: their invalidations go to a closed connection, so their caches go stale' AS text
        FROM client WHERE flags GLOB '*R*' GROUP BY node
        """,
        """
        SELECT node, 'SENTINEL' AS name, node || ' SENTINEL MASTERS' AS source,
            'a Sentinel that does not know the command SENTINEL (rename-command)' AS text
        FROM collection WHERE collector = 'SENTINEL MASTERS' AND status = 'renamed'
        """,
        // Recent Redis versions report no keys for slots that a node does not own, so such keys can't be located.
        """
        SELECT node, 'DBSIZE' AS name, node || ' DBSIZE' AS source,
            (keys - owned_keys) || ' of its keys are in slots that it does not own, where no client finds them' AS text
        FROM key_census WHERE keys - owned_keys >= max(10, keys / 20)
            AND node NOT IN (SELECT node FROM slot_keys WHERE keys > 0 UNION SELECT node FROM slot_migration)
        """,
    ]

    /// Redirections, health checks without a password and repeated XGROUP CREATE are routine, and old versions reject
    /// some scan commands with ERR.
    private static let errors = [
        """
        SELECT r.node, r.name, r.node || ' INFO errorstats' AS source,
            r.name || ' rose by ' || cast(r.difference AS INTEGER) || ' within ' || r.window_ms || ' ms' AS text
        FROM rate AS r
        WHERE r.name GLOB 'errorstat_*' AND r.difference > 0 AND r.per_second >= 3
            AND r.name NOT IN ('errorstat_MOVED', 'errorstat_ASK', 'errorstat_ERR', 'errorstat_NOAUTH', 'errorstat_BUSYGROUP')
            AND NOT (r.name = 'errorstat_NOPERM'
                AND EXISTS (SELECT 1 FROM collection AS c WHERE c.node = r.node AND c.status = 'denied'))
        """
    ]
}
