import ClusterModel
import Deployment
package import Facts
package import GRDB

/// client-output-buffer-limit, parsed: `normal 0 0 0 slave 268435456 67108864 60 pubsub …` in every version.
package enum OutputLimitDerivation: Derivation {
    package static func derive(from db: Database) throws -> [OutputLimitFact] {
        let sql = "SELECT node, value FROM config WHERE origin = 'live' AND name = 'client-output-buffer-limit'"
        // Most nodes have the same value.
        var parsed: [String: [OutputBufferLimit]] = [:]
        return try db.rows(sql).flatMap { row in
            let text: String = row["value"]
            let limits = parsed[text] ?? OutputBufferLimit.list(in: text)
            parsed[text] = limits
            return facts(of: row["node"], limits: limits)
        }
    }

    private static func facts(of node: NodeName, limits: [OutputBufferLimit]) -> [OutputLimitFact] {
        limits.map { limit in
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
