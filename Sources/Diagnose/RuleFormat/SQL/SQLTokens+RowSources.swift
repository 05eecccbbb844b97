extension SQLTokens {
    typealias Part = ArraySlice<Token>

    /// The combinations of tables that can produce a result row, provided that each table in the combination has rows.
    ///
    /// The analysis is conservative: it covers only inner joins, compound queries, and the subqueries and common table
    /// expressions that they read. A query that may return a row from nothing has an empty combination.
    package var rowSources: Set<Set<String>> {
        let bodies = commonTableExpressions
        // Nothing is known of an expression that is used before its definition ends, as in a recursive query.
        var named = bodies.mapValues { _ -> Set<Set<String>> in [[]] }
        for (name, body) in bodies.sorted(by: { $0.value.endIndex < $1.value.endIndex }) {
            named[name] = rowSources(body, named: named)
        }
        return rowSources(all[...], named: named)
    }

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

    private func rowSources(_ query: Part, named: [String: Set<Set<String>>]) -> Set<Set<String>> {
        guard let depth = query.map(\.depth).min(), depth <= Self.maxDepth,
            !query.contains(where: { $0.depth == depth && Self.unclear.contains(where: $0.isWord) })
        else { return [[]] }
        let selects = query.split(omittingEmptySubsequences: false) {
            $0.depth == depth && Self.compoundOperators.contains(where: $0.isWord)
        }
        return Set(selects.flatMap { rowSources(ofSelect: $0, depth: depth, named: named) })
    }

    private func rowSources(ofSelect select: Part, depth: Int, named: [String: Set<Set<String>>]) -> Set<Set<String>> {
        let topLevel = select.indices.filter { all[$0].depth == depth }
        // Without GROUP BY an aggregate returns a row even for empty input.
        if !topLevel.contains(where: { all[$0].isWord("GROUP") }), hasAggregate(select) { return [[]] }

        var combinations: Set<Set<String>> = [[]]
        for index in topLevel.dropLast() where all[index].isWord("FROM") || all[index].isWord("JOIN") {
            let before = select[..<index].suffix(2)
            let next = all[index + 1]
            // IS DISTINCT FROM is a comparison.
            if before.contains(where: { $0.isWord("LEFT") }) || before.last?.isWord("DISTINCT") == true { continue }
            let name = next.text.lowercased()
            let joined: Set<Set<String>> =
                if next.isSign("(") {
                    rowSources(select[(index + 2)...].prefix { $0.depth > depth }, named: named)
                } else {
                    named[name] ?? [next.kind == .word ? [name] : []]
                }
            guard combinations.count * joined.count <= Self.maxCombinations else { continue }
            combinations = Set(combinations.flatMap { tables in joined.map(tables.union) })
        }
        return combinations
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

    /// With any of these keywords, an empty table does not imply an empty result.
    private static let unclear = ["RIGHT", "FULL", "RECURSIVE"]
    private static let compoundOperators = ["UNION", "EXCEPT", "INTERSECT"]
    /// Limits for the rules of an operator, which may be hostile.
    private static let maxCombinations = 32
    private static let maxDepth = 8
    private static let aggregates = ["COUNT", "SUM", "MIN", "MAX", "AVG", "TOTAL", "GROUP_CONCAT"]
}
