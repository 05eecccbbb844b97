import GRDB
import Localization

/// A query for one kind of clue, and the wording of its rows.
///
/// The query returns the most telling rows first, with these columns:
///
/// * `node`: the node that the row is about;
/// * `detail`: the fact, verbatim where possible. Rows with the same detail become one clue;
/// * `peer`, `ago`: a second node, and the age in seconds, where they are known.
struct ClueSource: Sendable {
    /// The rows of a source that have the same detail.
    struct Match {
        /// The nodes of all these rows, as a short list.
        let nodes: String
        let detail: String
        /// The first of the rows.
        let row: Row
        let language: Language
    }

    let kind: Clue.Kind
    let sql: String
    let describe: @Sendable (Match) -> String

    init(_ kind: Clue.Kind, sql: String, describe: @escaping @Sendable (Match) -> String) {
        self.kind = kind
        self.sql = sql
        self.describe = describe
    }

    /// A source that quotes a reply or a log, which its column `source` names.
    init(_ kind: Clue.Kind, quoting sql: String) {
        self.init(kind, sql: sql) { match in
            let source: String = match.row["source"]
            return "\(match.nodes) \(source): \(match.detail)"
        }
    }

    static let all = [connections] + errors + events + [logWarnings]

    /// Silence and a link that is down are omitted, because they only repeat the symptom.
    private static let connections = ClueSource(
        .connection,
        sql: """
            SELECT target AS node, origin AS peer, source,
                coalesce(text, replace(result, '_', ' ')) || coalesce(' (' || filter || ')', '') AS detail
            FROM broken_connection
            WHERE (result NOT IN ('silent', 'down') OR filter IS NOT NULL) AND (purpose <> 'client' OR probed)
            ORDER BY filter IS NULL, probed DESC, target
            """
    ) { match in
        let source: String = match.row["source"]
        return "\(source): \(match.detail)"
    }

    private static let errors = [
        ClueSource(
            .error,
            quoting: """
                SELECT node, 'ACL LOG' AS source, cast(age_seconds AS INTEGER) AS ago,
                    'user ' || user || ', ' || reason || coalesce(' ' || nullif(object, 'AUTH'), '') AS detail
                FROM acl_log WHERE age_seconds < 3600 ORDER BY age_seconds
                """
        ),
        ClueSource(
            .error,
            sql: """
                SELECT node, group_concat(command, ', ') AS detail
                FROM (SELECT node, upper(command) AS command FROM missing_command ORDER BY node, command) GROUP BY node
                """
        ) { $0.language.localized("\($0.nodes): rename-command has renamed or disabled \($0.detail)") },
        ClueSource(
            .error,
            quoting: "SELECT node, replace(source, node || ' ', '') AS source, text AS detail FROM anomaly"
        ),
        // The commands that servers, Sentinels and cluster tools send to each other.
        ClueSource(
            .error,
            sql: """
                SELECT node, upper(replace(command, '|', ' ')) AS detail FROM command_stat
                WHERE failed + rejected > 0 AND command IN ('psync', 'sync', 'replconf', 'replicaof', 'slaveof',
                    'migrate', 'restore-asking', 'cluster|failover', 'cluster|meet', 'config|rewrite')
                ORDER BY failed + rejected DESC
                """
        ) { $0.language.localized("\($0.detail) has failed on \($0.nodes) since startup") },
    ]

    /// The kinds that end in `-warning` are the hints that a server logs at each start.
    private static let logWarnings = ClueSource(
        .log,
        quoting: """
            SELECT w.node, 'log' AS source, w.text AS detail, w.age_seconds AS ago
            FROM log_warning AS w LEFT JOIN node AS n ON n.node = w.node
            WHERE NOT w.is_over AND w.kind NOT GLOB '*-warning'
                AND coalesce(w.age_seconds, 0) < min(3600, coalesce(n.uptime_seconds + 2, 3600))
            ORDER BY w.age_seconds, w.count DESC
            """
    )
}
