import ClusterModel
package import Facts
package import GRDB

/// `cmdstat_get:calls=5,usec=10,…` in INFO commandstats.
package enum CommandStatDerivation: Derivation {
    package typealias Derived = CommandStatFact

    package static func derive(from db: Database) throws -> [CommandStatFact] {
        let rows = try InfoRows(db, where: "section = 'commandstats' AND field GLOB 'cmdstat_*'")
        var facts: [CommandStatFact] = []
        for node in rows.nodes {
            try rows.forEachEntry(of: node) { entry in
                let pairs = InfoPairs(entry.value)
                guard let calls = pairs.integer("calls") else { return }
                facts.append(
                    CommandStatFact(
                        node: node,
                        command: entry.command.lowercased(),
                        calls: calls,
                        durationMicroseconds: pairs.integer("usec"),
                        rejected: pairs.integer("rejected_calls"),
                        failed: pairs.integer("failed_calls")
                    )
                )
            }
        }
        return facts
    }
}
