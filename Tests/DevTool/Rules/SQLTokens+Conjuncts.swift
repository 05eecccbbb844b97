import RuleFormat

extension SQLTokens {
    /// The UTF-8 ranges of the conditions in WHERE, HAVING and ON clauses, split at each top-level AND.
    var conjuncts: [Range<Int>] {
        var result: [Range<Int>] = []
        for (index, token) in all.enumerated() {
            if token.isWord("WHERE") || token.isWord("HAVING") || token.isWord("ON") {
                result += conjuncts(after: index)
            }
        }
        return result
    }

    private static let ends: Set<String> = [
        "GROUP", "ORDER", "HAVING", "LIMIT", "UNION", "EXCEPT", "INTERSECT", "WHERE", "JOIN", "LEFT", "INNER", "CROSS",
        "WINDOW", "ON",
    ]

    private func conjuncts(after clause: Int) -> [Range<Int>] {
        let depth = all[clause].depth
        var result: [Range<Int>] = []
        var start = clause + 1
        var index = start
        var isBetween = false
        var open = 0
        func close(_ end: Int) {
            if start < end { result.append(all[start].start..<all[end - 1].end) }
            start = end + 1
        }
        while index < all.count {
            let token = all[index]
            if token.depth < depth { break }
            if token.depth == depth, token.kind == .sign {
                // A bracket that was opened before the clause ends it.
                if token.isSign("(") { open += 1 }
                if token.isSign(")") { open -= 1 }
                if open < 0 || token.isSign(",") { break }
            }
            if token.depth == depth, token.kind == .word {
                let word = token.text.uppercased()
                if Self.ends.contains(word) { break }
                if word == "BETWEEN" { isBetween = true }
                if word == "AND" {
                    if isBetween { isBetween = false } else { close(index) }
                }
            }
            index += 1
        }
        close(index)
        return result
    }
}
