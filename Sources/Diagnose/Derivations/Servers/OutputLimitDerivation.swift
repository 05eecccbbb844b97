import ClusterModel
package import Facts
package import GRDB

/// client-output-buffer-limit, parsed: `normal 0 0 0 slave 268435456 67108864 60 pubsub …` in every version.
package enum OutputLimitDerivation: Derivation {
    package static func derive(from db: Database) throws -> [OutputLimitFact] {
        let sql = "SELECT node, value FROM config WHERE origin = 'live' AND name = 'client-output-buffer-limit'"
        return try db.rows(sql).flatMap { row in limits(row["node"], text: row["value"]) }
    }

    private static func limits(_ node: NodeName, text: String) -> [OutputLimitFact] {
        OutputBufferLimit.list(in: text).map { limit in
            OutputLimitFact(
                node: node,
                kind: limit.clientClass.rawValue,
                hardBytes: limit.hardBytes,
                softBytes: limit.softBytes,
                softSeconds: limit.softSeconds
            )
        }
    }
}
