extension SQLTokens {
    typealias Part = ArraySlice<Token>

    /// Tables that make the query's result empty if any of them is empty.
    ///
    /// The analysis is conservative: it covers only the inner joins of a single SELECT and of its common table
    /// expressions.
    package var decisiveTables: Set<String> { decisive(all[...], named: commonTableExpressions) }

    /// The body of each common table expression, keyed by its lowercased name.
    var commonTableExpressions: [String: Part] {
        var queries: [String: Part] = [:]
        for index in all.indices where all[index].isWord("WITH") || all[index].isSign(",") {
            var rest = all[(index + 1)...]
            guard let name = rest.popFirst() else { continue }
            // Names of its columns.
            if let bracket = rest.first, bracket.isSign("(") {
                rest = rest.dropFirst().drop { $0.depth > bracket.depth }.dropFirst()
            }
            guard rest.popFirst()?.isWord("AS") == true else { continue }
            rest = rest.drop { $0.isWord("NOT") || $0.isWord("MATERIALIZED") }
            guard let bracket = rest.first, bracket.isSign("(") else { continue }
            queries[name.text.lowercased()] = rest.dropFirst().prefix { $0.depth > bracket.depth }
        }
        return queries
    }

    private func decisive(_ query: Part, named: [String: Part]) -> Set<String> {
        guard let depth = query.map(\.depth).min() else { return [] }
        let topLevel = query.filter { $0.depth == depth }
        // With any of these keywords, an empty table does not imply an empty result.
        if topLevel.contains(where: { token in Self.unclear.contains(where: token.isWord) }) { return [] }
        // Without GROUP BY an aggregate returns a row even for empty input.
        if !topLevel.contains(where: { $0.isWord("GROUP") }), hasAggregate(query) { return [] }

        var tables: Set<String> = []
        for (place, token) in topLevel.enumerated() where token.isWord("FROM") || token.isWord("JOIN") {
            let before = topLevel[..<place].suffix(2)
            // IS DISTINCT FROM is a comparison.
            let isSource = !before.contains { $0.isWord("LEFT") } && before.last?.isWord("DISTINCT") != true
            guard isSource, place + 1 < topLevel.count, topLevel[place + 1].kind == .word else { continue }
            let name = topLevel[place + 1].text.lowercased()
            if let query = named[name] {
                // Remove the name first, so that a recursive query can't cause an endless loop.
                tables.formUnion(decisive(query, named: named.filter { $0.key != name }))
            } else {
                tables.insert(name)
            }
        }
        return tables.subtracting(named.keys)
    }

    /// Whether the query calls an aggregate function outside of its subqueries.
    private func hasAggregate(_ query: Part) -> Bool {
        var rest = query
        while let token = rest.popFirst() {
            if Self.aggregates.contains(where: token.isWord), rest.first?.isSign("(") == true { return true }
            if token.isSign("("), rest.first?.isWord("SELECT") == true { rest = rest.drop { $0.depth > token.depth } }
        }
        return false
    }

    private static let unclear = ["UNION", "EXCEPT", "INTERSECT", "RIGHT", "FULL", "RECURSIVE", "VALUES"]
    private static let aggregates = ["COUNT", "SUM", "MIN", "MAX", "AVG", "TOTAL", "GROUP_CONCAT"]
}
