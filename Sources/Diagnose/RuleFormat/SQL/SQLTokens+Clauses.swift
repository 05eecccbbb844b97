extension SQLTokens {
    /// Tables that are only joined with LEFT JOIN, or only fill a result column: the query has rows without them.
    package var optionalTables: Set<String> { sources.optional.subtracting(sources.required) }

    /// All other tables that the query reads, excluding names defined by WITH.
    package var requiredTables: Set<String> { sources.required.subtracting(commonTableExpressions.keys) }

    private var sources: (optional: Set<String>, required: Set<String>) {
        var optional: Set<String> = []
        var required: Set<String> = []
        // Depths at which a bracket was opened by LEFT JOIN: everything inside is optional.
        var optionalDepth: Int?
        var isInColumns = false
        for (index, token) in all.enumerated() {
            if token.depth == 0, ["SELECT", "FROM", "WHERE"].contains(where: token.isWord) {
                isInColumns = token.isWord("SELECT")
            }
            if let depth = optionalDepth, token.isSign(")"), token.depth == depth {
                optionalDepth = nil
            }
            guard token.isWord("FROM") || token.isWord("JOIN"), index + 1 < all.count else { continue }
            let isLeft = token.isWord("JOIN") && isLeftJoin(index)
            let next = all[index + 1]
            if next.isSign("("), isLeft, optionalDepth == nil { optionalDepth = next.depth }
            for name in tables(from: index + 1) {
                if isLeft || isInColumns || optionalDepth != nil {
                    optional.insert(name)
                } else {
                    required.insert(name)
                }
            }
        }
        return (optional, required)
    }

    private func isLeftJoin(_ index: Int) -> Bool {
        let before = all[..<index].suffix(2).map { $0.text.uppercased() }
        return before.last == "LEFT" || before == ["LEFT", "OUTER"]
    }

    /// The table at this place, and those that follow it after commas.
    private func tables(from start: Int) -> [String] {
        guard all[start].kind == .word || all[start].kind == .name else { return [] }
        var names = [all[start].text.lowercased()]
        let depth = all[start].depth
        var index = start + 1
        while index < all.count, all[index].depth >= depth {
            let token = all[index]
            if token.depth == depth {
                if token.isSign(")") || token.isWord("JOIN") || token.isWord("WHERE") || token.isWord("SELECT") {
                    break
                }
                if ["GROUP", "ORDER", "HAVING", "LIMIT", "UNION", "EXCEPT", "INTERSECT"].contains(where: token.isWord) {
                    break
                }
                if token.isSign(","), index + 1 < all.count, [.word, .name].contains(all[index + 1].kind) {
                    names.append(all[index + 1].text.lowercased())
                }
            }
            index += 1
        }
        return names
    }

    /// The NATURAL and USING keywords, which hide the join columns from the reader.
    package var bannedJoins: [Token] {
        all.filter { $0.isWord("NATURAL") || $0.isWord("USING") }
    }

    /// All parameter tokens, named or not.
    package var parameters: [Token] { all.filter { $0.kind == .parameter } }
}
