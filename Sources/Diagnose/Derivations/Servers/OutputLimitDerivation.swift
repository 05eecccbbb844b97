package import Facts
package import GRDB

/// client-output-buffer-limit, parsed: `normal 0 0 0 slave 268435456 67108864 60 pubsub …` in every version.
package enum OutputLimitDerivation: Derivation {
    package static func derive(from db: Database) throws -> [OutputLimitFact] {
        let sql = "SELECT node, value FROM config WHERE origin = 'live' AND name = 'client-output-buffer-limit'"
        return try db.rows(sql).flatMap { row in limits(row["node"], text: row["value"]) }
    }

    private static func limits(_ node: String, text: String) -> [OutputLimitFact] {
        let fields = text.split(separator: " ").map(String.init)
        return stride(from: 0, to: fields.count - fields.count % 4, by: 4).compactMap { start in
            guard let hard = Int(fields[start + 1]), let soft = Int(fields[start + 2]),
                let seconds = Int(fields[start + 3])
            else { return nil }
            return OutputLimitFact(
                node: node,
                kind: fields[start] == "slave" ? "replica" : fields[start],
                hardBytes: hard,
                softBytes: soft,
                softSeconds: seconds
            )
        }
    }
}
