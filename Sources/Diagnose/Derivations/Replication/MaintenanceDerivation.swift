import ClusterModel
import Deployment
package import Facts
package import GRDB

/// Counts requested failovers and restarts, from the counters and the logs of the servers.
package enum MaintenanceDerivation: Derivation {
    package static func derive(from db: Database) throws -> [MaintenanceFact] {
        let rows = try db.rows(sql)
        let sentinels = rows.filter { $0.role == .sentinel }
        // All Sentinels log the same failovers, whereas each server logs its own promotions.
        let bySentinels = sentinels.compactMap { $0.number("in_last_hour") }.max() ?? 0
        let recentFailovers = rows.filter { $0.role != .sentinel }
            .reduce(bySentinels) { $0.plus($1.number("in_last_hour") ?? 0) }
        return rows.map { row in
            MaintenanceFact(
                node: row["node"],
                failovers: row["failovers"],
                recentFailovers: row["logged"],
                // A health check also stops a server cleanly, but requests no failover.
                recentRestarts: min(row["shutdowns"], recentFailovers)
            )
        }
        .filter { $0.failovers > 0 || $0.recentFailovers > 0 || $0.recentRestarts > 0 }
    }

    /// Each source in `counted` misses some requests, so the highest count applies.
    private static let sql = """
        WITH logged AS (
            SELECT node, total(requested_count * (kind = 'stopped')) AS shutdowns,
                total(requested_count * (kind <> 'stopped')) AS failovers,
                min(iif(kind <> 'stopped', age_seconds, NULL)) AS age_seconds
            FROM log_event WHERE requested_count > 0 GROUP BY node
        ),
        counted AS (
            -- FORCE sends no mfstart message. But without a failed node, every election was requested.
            SELECT node, iif(saw_failure = 0, round(1.0 * votes_asked / max(1, known_nodes - 1)), manual_failovers) AS count
            FROM cluster_info
            UNION ALL
            -- Subcommands are counted from 7.0 on.
            SELECT node, calls - coalesce(failed, 0) FROM command_stat WHERE command IN ('cluster|failover', 'failover')
            UNION ALL
            SELECT l.node, l.failovers FROM logged AS l JOIN node AS n ON n.node = l.node
            WHERE n.uptime_seconds >= l.age_seconds + 600
        ),
        highest AS (SELECT node, max(count) AS count FROM counted GROUP BY node)
        SELECT n.node, n.role, cast(coalesce(h.count, 0) AS INTEGER) AS failovers,
            cast(coalesce(l.failovers, 0) AS INTEGER) AS logged, cast(coalesce(l.shutdowns, 0) AS INTEGER) AS shutdowns,
            cast(max(iif(l.age_seconds < 3600, l.failovers, 0), iif(n.uptime_seconds < 3600, coalesce(h.count, 0), 0))
                AS INTEGER) AS in_last_hour
        FROM node AS n LEFT JOIN logged AS l ON l.node = n.node LEFT JOIN highest AS h ON h.node = n.node
        WHERE l.node IS NOT NULL OR h.count > 0
        """
}
