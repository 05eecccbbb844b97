import UserText

extension RuleReader {
    /// Reads the keys that a rule and its cases share.
    ///
    /// - Parameter keyIsSubject: whether the key names the subjects where the mapping has none.
    static func parts(_ map: YAMLMapping, of name: String, keyIsSubject: Bool = true) -> RuleCase {
        func given<Value>(_ key: String, read: (String) -> Value?) -> Value? {
            map.node(key) == nil ? nil : read(key)
        }
        var parts = RuleCase(name)
        parts.sql = map.optionalString("sql")
        parts.optionalTables = map.strings("optional")
        parts.parameters = parameters(map)
        parts.title = map.optionalString("title")
        parts.severity = given("severity") { map.choice($0, type: Severity.self) }
        parts.basis = given("basis") { map.choice($0, type: Basis.self) }
        parts.restsOn = map.optionalString("rests_on")
        parts.harm = given("harm") { map.choice($0, type: Harm.self) }
        parts.clientEffect = given("client_effect") { map.choice($0, type: ClientEffect.self) }
        parts.topology = given("for") { map.choice($0, type: Topology.self) }
        parts.key = given("key", read: map.strings)
        parts.subjects =
            given("subjects") { _ in subjects(map) } ?? (keyIsSubject ? parts.key?.map { RuleSubject($0) } : nil)
        parts.confirmMilliseconds = confirm(map)
        parts.message = map.optionalString("message")
        parts.cause = map.optionalString("cause")
        parts.impact = map.optionalString("impact")
        parts.breaks = given("breaks", read: map.strings)
        parts.mayCause = given("may_cause", read: map.strings)
        parts.blocks = given("blocks") { key in
            map.items(key).compactMap { map.choice(at: $0, noun: "kind of work") }
        }
        parts.symptomOf = given("symptom_of", read: map.strings)
        parts.isSymptom = map.flag("symptom")
        parts.isSuspect = map.flag("suspect")
        parts.explains = given("explains", read: map.strings)
        parts.topics = given("topics", read: map.strings)
        parts.evidence = given("evidence") { each($0, in: map, read: evidence) }
        parts.fixes = given("fix") { each($0, in: map, read: fix) }
        parts.fixKind = given("fix_kind") { map.choice($0, type: FixKind.self) }
        return parts
    }

    static func cases(_ top: YAMLMapping) -> [RuleCase] {
        top.named("cases").compactMap { name, value in
            guard let map = YAMLMapping(value, context: top.context, path: "cases.\(name)", known: caseKeys) else {
                return nil
            }
            for key in ["optional", "parameters"] where map.node("sql") == nil {
                guard let node = map.node(key) else { continue }
                top.context.report("'\(key)' requires a query, but this case has none", at: node)
            }
            return parts(map, of: name, keyIsSubject: top.node("subjects") == nil)
        }
    }

    static func tables(_ top: YAMLMapping) -> [RuleTable] {
        let context = top.context
        return top.named("tables").compactMap { name, value in
            guard let map = YAMLMapping(value, context: context, path: "tables.\(name)", known: ["columns", "rows"])
            else {
                return nil
            }
            let columns = map.strings("columns")
            if columns.isEmpty || map.items("rows").isEmpty {
                context.report("a table needs columns and rows", at: value)
            }
            for column in columns { map.requireName(column, at: map.node("columns") ?? value) }
            if Set(columns).count < columns.count { context.report("a column of '\(name)' appears twice", at: value) }
            let rows = map.items("rows").map { row in
                let cells = row.sequence ?? []
                if cells.count != columns.count {
                    context.report("a row of '\(name)' must be a list of \(columns.count) cells", at: row)
                }
                for cell in cells where cell.float?.isFinite == false || cell.string?.contains("\0") == true {
                    context.report("a cell can't be infinite or contain a NUL", at: cell)
                }
                return cells.map { scalar($0, in: context) }
            }
            return RuleTable(name: name, columns: columns, rows: rows)
        }
    }

    /// Reads the templates under the `words` key, by column and then by code.
    static func words(_ top: YAMLMapping) -> [String: [String: String]] {
        var words: [String: [String: String]] = [:]
        for (column, codes) in top.named("words") {
            if codes.mapping == nil { top.context.report("'\(column)' must be a mapping of codes to texts", at: codes) }
            for (key, value) in codes.mapping ?? [] {
                let code = top.context.string(key, key: "words")
                top.context.recordPosition(top.path("words.\(column).\(code)"), for: value)
                words[column, default: [:]][code] = top.context.string(value, key: code)
            }
        }
        return words
    }
}
