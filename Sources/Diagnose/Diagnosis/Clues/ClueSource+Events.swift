import GRDB
import Localization
import Rules

/// What has happened to the servers since they started.
///
/// Counters and peaks have no time, but they are available without access to the logs.
extension ClueSource {
    static let events = [
        commands, memoryPeaks, refusals, roleChanges, promotions, restarts, lostContacts, loggedEvents,
    ]

    /// The commands that delete data or change how a server behaves, the most drastic first.
    ///
    /// Servers count subcommands from 7.0 on.
    private static let drasticCommands = [
        "flushall", "flushdb", "swapdb", "cluster|reset", "cluster|flushslots", "cluster|delslots",
        "cluster|delslotsrange", "replicaof", "slaveof", "failover", "cluster|failover", "cluster|forget",
        "cluster|setslot", "client|pause", "monitor", "debug", "script|flush", "function|flush", "acl|deluser",
        "acl|setuser", "acl|load", "config|resetstat",
    ]

    private static let commands = ClueSource(
        .event,
        sql: """
            WITH drastic (position, command) AS (
                VALUES \(drasticCommands.enumerated().map { "(\($0.offset), '\($0.element)')" }.joined(separator: ", "))
            )
            SELECT s.node, upper(replace(s.command, '|', ' ')) AS detail
            FROM drastic AS d JOIN command_stat AS s ON s.command = d.command
            WHERE s.calls > coalesce(s.failed, 0) ORDER BY d.position, s.node
            """
    ) { $0.language.localized("\($0.detail) has been run on \($0.nodes) since startup") }

    /// A peak counts if it reached maxmemory, or was far above the current use.
    private static let memoryPeaks = ClueSource(
        .event,
        sql: """
            SELECT node, node AS detail, peak_bytes, used_bytes FROM memory
            WHERE limit_bytes > 0 AND peak_bytes >= limit_bytes * 0.95 AND used_bytes < limit_bytes * 0.9
                OR peak_bytes > used_bytes * 2 AND peak_bytes > used_bytes + 64 * 1024 * 1024
            ORDER BY peak_bytes DESC LIMIT 3
            """
    ) { match in
        let peak = Formatter.bytes(match.row["peak_bytes"])
        let used = Formatter.bytes(match.row["used_bytes"])
        return match.language.localized("The memory use of \(match.nodes) peaked at \(peak), and is now \(used)")
    }

    private static let refusals = ClueSource(
        .event,
        sql: """
            SELECT node, error AS detail FROM error_stat
            WHERE error IN ('OOM', 'MISCONF', 'NOREPLICAS', 'READONLY', 'BUSY', 'EXECABORT') ORDER BY count DESC
            """
    ) { $0.language.localized("Commands have failed with \($0.detail) on \($0.nodes) since startup") }

    /// Only a replica receives a replication stream, and only a master serves a sync, unless replicas are chained.
    private static let roleChanges = ClueSource(
        .event,
        sql: """
            SELECT r.node, r.role AS detail FROM replication AS r JOIN activity AS a ON a.node = r.node
            LEFT JOIN cluster_info AS c ON c.node = r.node
            WHERE iif(r.role = 'master', r.received_bytes > 0 OR c.votes_asked > 0,
                    a.full_syncs + a.partial_syncs > 0 AND r.replicas = 0)
                AND r.node NOT IN (SELECT node FROM log_event WHERE \(isRecentPromotion))
            """
    ) { match in
        match.detail == "master"
            ? match.language.localized("\(match.nodes) changed from replica to master since startup")
            : match.language.localized("\(match.nodes) changed from master to replica since startup")
    }

    private static let isRecentPromotion = "kind IN ('election-won', 'takeover') AND age_seconds < 86400"

    private static let promotions = ClueSource(
        .event,
        sql: """
            SELECT p.node, p.node AS detail, p.age_seconds AS ago, l.age_seconds - p.age_seconds AS delay
            FROM (SELECT node, age_seconds FROM log_event WHERE \(isRecentPromotion)) AS p
            LEFT JOIN log_event AS l ON l.node = p.node AND l.kind = 'master-link-lost'
                AND l.age_seconds - p.age_seconds BETWEEN 0 AND 600
            ORDER BY p.age_seconds
            """
    ) { match in
        let language = match.language
        guard let seconds: Int64 = match.row["delay"] else {
            return language.localized("\(match.nodes) was promoted to master")
        }
        let delay = Formatter.duration(seconds, in: language)
        return language.localized("\(match.nodes) was promoted to master \(delay) after its replication link went down")
    }

    private static let restarts = ClueSource(
        .event,
        sql: """
            SELECT node, 'started' AS detail, uptime_seconds AS ago FROM node
            WHERE uptime_seconds < 3600 AND uptime_seconds + 5 < (SELECT max(uptime_seconds) FROM node)
            ORDER BY uptime_seconds
            """
    ) { $0.language.localized("\($0.nodes) started later than the other nodes") }

    private static let lostContacts = ClueSource(
        .event,
        sql: """
            SELECT s.node, s.node AS detail, min(s.pong_age_ms) / 1000 AS ago, NULL AS peer
            FROM bus_silence AS s JOIN node AS n ON n.node = s.node AND n.state <> 'answered' GROUP BY s.node
            UNION ALL
            SELECT node, node, down_seconds, master FROM replica_link
            WHERE status = 'down' AND down_seconds BETWEEN 0 AND 3600
            """
    ) { match in
        guard let master: String = match.row["peer"] else {
            return match.language.localized("\(match.nodes) last responded on the cluster bus")
        }
        return match.language.localized("\(match.nodes) lost its replication link to \(master)")
    }

    private static let loggedEvents = ClueSource(
        .event,
        quoting: """
            SELECT node, 'log' AS source, text AS detail, min(age_seconds) AS ago FROM log_event
            WHERE age_seconds < 3600 AND kind IN ('crash', 'out-of-memory', 'shutdown-requested', 'node-failing',
                'node-recovered', 'too-stale', 'votes-missing', 'vote-denied', 'sentinel-failover', 'told-to-follow')
            GROUP BY kind ORDER BY ago
            """
    )
}
