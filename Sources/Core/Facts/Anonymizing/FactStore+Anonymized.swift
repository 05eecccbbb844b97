import ClusterModel
import GRDB

extension FactStore {
    /// Makes an anonymized copy of the collected facts.
    ///
    /// - Parameter publicTexts: texts whose words may remain in messages.
    /// - Returns: The copy, a function that lists what a text may have become, and the updated pseudonyms.
    package func anonymized(
        _ pseudonyms: Pseudonyms,
        keepingWordsOf publicTexts: [String]
    ) throws -> (store: FactStore, replacements: @Sendable (String) -> Set<String>, Pseudonyms) {
        var scrubber = CellScrubber(scrubber: Scrubber(pseudonyms, vocabulary: Vocabulary(adding: publicTexts)))
        let target = try FactStore()
        try read { source in
            let empty = try FactCatalogue.emptyTables(in: source)
            let tables = FactCatalogue.collected.filter { !empty.contains($0.name) }
            // Names get their pseudonyms first, so that messages and values use the same ones.
            for table in tables {
                try Self.rows(of: table, in: source) { values in
                    let row = Self.texts(values, table: table)
                    for column in table.columns {
                        guard let text = row[column.name] else { continue }
                        scrubber.learn(text, as: column.content, row: row)
                    }
                }
            }
            try target.database.write { target in
                for table in tables {
                    let insert = try target.makeStatement(sql: table.insertStatement)
                    try Self.rows(of: table, in: source) { values in
                        let row = Self.texts(values, table: table)
                        let scrubbed = zip(table.columns, values).map { column, value -> DatabaseValue in
                            guard let text = row[column.name] else { return value }
                            return scrubber.scrub(text, as: column.content, row: row).databaseValue
                        }
                        try insert.execute(arguments: StatementArguments(scrubbed))
                    }
                }
            }
        }
        let learned = scrubber
        return (target, { learned.possibleReplacements(of: $0) }, learned.scrubber.pseudonyms)
    }

    private static func rows(
        of table: FactTable,
        in db: Database,
        body: ([DatabaseValue]) throws -> Void
    ) throws {
        let columns = table.columns.map(\.name).joined(separator: ", ")
        let cursor = try Row.fetchCursor(db, sql: "SELECT \(columns) FROM \(table.name)")
        while let row = try cursor.next() { try body(Array(row.databaseValues)) }
    }

    private static func texts(_ values: [DatabaseValue], table: FactTable) -> [String: String] {
        var texts: [String: String] = [:]
        for (column, value) in zip(table.columns, values) {
            if case .string(let text) = value.storage { texts[column.name] = text }
        }
        return texts
    }
}
