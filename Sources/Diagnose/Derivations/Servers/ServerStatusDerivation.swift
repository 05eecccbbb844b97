import Deployment
package import Facts
package import GRDB

/// Combines the settings, INFO and the state of the connection, each of which may be missing.
package enum ServerStatusDerivation: Derivation {
    package static func derive(from db: Database) throws -> [ServerStatusFact] {
        try db.rows(sql).map { row in
            ServerStatusFact(
                node: row["node"],
                savesRDB: row["saves"],
                persists: row["persists"],
                loading: row["loading"]
            )
        }
    }

    /// OR gives NULL if one side is unknown and the other is false.
    private static let sql = """
        WITH setting AS MATERIALIZED (
            SELECT node, trim(value) <> '' AS saves FROM config WHERE origin = 'live' AND name = 'save' GROUP BY node
        )
        SELECT n.node, s.saves, p.aof_enabled OR s.saves AS persists, n.state = 'loading' OR p.loading IS 1 AS loading
        FROM node AS n LEFT JOIN persistence AS p ON p.node = n.node LEFT JOIN setting AS s ON s.node = n.node
        """
}
