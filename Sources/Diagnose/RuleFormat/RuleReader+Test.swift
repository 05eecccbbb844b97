import UserText

extension RuleReader {
    static func test(_ node: YAMLNode, path: String, in context: YAMLContext) -> RuleTest? {
        guard
            let map = YAMLMapping(node, context: context, path: path, known: ["name", "given", "expect", "parameters"])
        else {
            return nil
        }
        var given: [GivenTable] = []
        if let tables = map.required("given")?.mapping {
            for (name, rows) in tables {
                let table = context.string(name, key: "given")
                let place = "\(map.path("given")).\(table)"
                context.recordPosition(place, for: name)
                given.append(GivenTable(table: table, rows: cells(rows, path: place, in: context)))
            }
        }
        var parameters: [String: RuleScalar] = [:]
        for (name, value) in map.node("parameters")?.mapping ?? [] {
            let word = context.string(name, key: "parameters")
            context.recordPosition("\(map.path("parameters")).\(word)", for: name)
            parameters[word] = scalar(value, in: context)
        }
        return RuleTest(
            name: map.string("name"),
            given: given,
            expect: map.required("expect").map { cells($0, path: map.path("expect"), in: context) } ?? [],
            parameters: parameters,
            line: node.line
        )
    }

    private static func cells(_ node: YAMLNode, path: String, in context: YAMLContext) -> [[String: RuleScalar]] {
        guard let rows = node.sequence else {
            context.report("expected a list of rows", at: node)
            return []
        }
        return rows.enumerated().compactMap { index, row in
            guard let cells = row.mapping else {
                context.report("a row must be a mapping of columns to values", at: row)
                return nil
            }
            context.recordPosition("\(path).\(index)", for: row)
            return Dictionary(
                cells.map { name, value in
                    let column = context.string(name, key: "column")
                    context.recordPosition("\(path).\(index).\(column)", for: name)
                    return (column, scalar(value, in: context))
                }
            ) { $1 }
        }
    }

    static func scalar(_ node: YAMLNode, in context: YAMLContext) -> RuleScalar {
        guard node.scalar != nil else {
            context.report("a cell must be a number, a string or null", at: node)
            return .null
        }
        if node.isNull { return .null }
        if let number = node.int { return .integer(Int64(number)) }
        if let flag = node.bool { return .integer(flag ? 1 : 0) }
        if let number = node.float { return .real(number) }
        return .text(node.string ?? "")
    }
}
