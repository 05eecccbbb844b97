import Facts
package import RuleFormat
import UserText

/// The query itself: one statement, plain joins, named columns, declared parameters.
package enum QueryCheck {
    static func problem(_ error: RuleSQLError, file: RuleFile) -> RuleFileError {
        let sql = file.rule.sql
        let message = addingHint(to: error.message)
        let tables = file.rule.statement.utf8.count - sql.utf8.count
        return problem(
            at: error.offset.map { max(0, $0 - tables) } ?? place(of: message, in: sql),
            file: file,
            message: message
        )
    }

    /// If SQLite reports no position, the first word of the query that the message names.
    private static func place(of message: String, in sql: String) -> Int {
        let parts = message.split(separator: "'", omittingEmptySubsequences: false)
        guard parts.count > 2 else { return 0 }
        return SQLTokens(sql).all.first { $0.text.lowercased() == parts[1].lowercased() }?.start ?? 0
    }

    static func problems(_ file: RuleFile, statement: RuleStatement) -> [RuleFileError] {
        let tokens = SQLTokens(file.rule.sql)
        var problems = tokens.bannedJoins.map { token in
            problem(
                at: token.start,
                file: file,
                message: "\(token.text.uppercased()) hides which columns are compared; write ON a.x = b.x"
            )
        }
        for (index, column) in statement.columns.enumerated() where statement.columns[..<index].contains(column) {
            problems.append(file.source.problem("sql", message: "two columns of the result are called '\(column)'"))
        }
        for (index, table) in file.rule.optionalTables.enumerated() where statement.reads[table] == nil {
            problems.append(file.source.problem("optional.\(index)", message: "the query does not read '\(table)'"))
        }
        if statement.reads.isEmpty {
            problems.append(
                file.source.problem("sql", message: "the query must read at least one fact table")
            )
        }
        return problems + parameterProblems(file, tokens: tokens)
            + textComparisons(file, tokens: tokens, statement: statement)
    }

    private static func parameterProblems(_ file: RuleFile, tokens: SQLTokens) -> [RuleFileError] {
        let declared = file.rule.parameters.map(\.name)
        var problems: [RuleFileError] = []
        for token in tokens.parameters {
            let name = String(token.text.dropFirst())
            if !token.text.hasPrefix(":") {
                problems.append(
                    problem(at: token.start, file: file, message: "a parameter is written :name, not \(token.text)")
                )
            } else if !declared.contains(name) {
                let hint = didYouMean(name, among: declared).map { ", did you mean ':\($0)'?" } ?? ""
                problems.append(
                    problem(
                        at: token.start,
                        file: file,
                        message: "':\(name)' is not declared under 'parameters'\(hint)"
                    )
                )
            }
        }
        return problems
    }

    /// Reports unused parameters, which an operator could set to no effect, and invalid defaults.
    static func unusedParameters(_ file: RuleFile) -> [RuleFileError] {
        func problems(of parameters: [RuleParameter], at path: String, queries: [String]) -> [RuleFileError] {
            parameters.flatMap { parameter in
                let name = ":\(parameter.name)"
                let path = "\(path).\(parameter.name)"
                let isUsed = { (sql: String) in SQLTokens(sql).parameters.contains { $0.text == name } }
                var problems: [RuleFileError] = []
                if !queries.allSatisfy(isUsed) {
                    let user = file.rule.cases.first { isUsed($0.sql ?? "") }
                    let hint = user.map { "; declare it in the case '\($0.name)', which uses it" } ?? ""
                    problems.append(file.source.problem(path, message: "the query does not use '\(name)'\(hint)"))
                }
                if parameter.value == .null {
                    problems.append(
                        file.source.problem(
                            "\(path).default",
                            message: "the default of '\(name)' must be a number or string"
                        )
                    )
                }
                return problems
            }
        }
        let rule = file.rule
        let own = rule.sql.isEmpty ? rule.cases.compactMap(\.sql) : [rule.sql]
        return problems(of: rule.parameters, at: "parameters", queries: own)
            + rule.cases.flatMap {
                problems(of: $0.parameters, at: "cases.\($0.name).parameters", queries: [$0.sql ?? ""])
            }
    }

    /// `is_set = 'yes'` is false for every row of an integer column, with no warning.
    private static func textComparisons(
        _ file: RuleFile,
        tokens: SQLTokens,
        statement: RuleStatement
    ) -> [RuleFileError] {
        let all = tokens.all
        let aliases = aliases(all)
        return all.indices.dropLast(4).compactMap { index in
            guard all[index].kind == .word, all[index + 1].text == ".", all[index + 2].kind == .word,
                all[index + 3].text == "=", all[index + 4].kind == .text,
                let table = aliases[all[index].text.lowercased()].flatMap(FactCatalogue.table(named:)),
                let column = table.columns.first(where: { $0.name == all[index + 2].text.lowercased() }),
                column.type != .text
            else { return nil }
            let name = "\(table.name).\(column.name)"
            return problem(
                at: all[index + 4].start,
                file: file,
                message: "'\(name)' is a number, and never equals a string"
            )
        }
    }

    /// Maps each name or alias in a FROM or JOIN clause to its table.
    private static func aliases(_ tokens: [SQLTokens.Token]) -> [String: String] {
        var names: [String: String] = [:]
        for index in tokens.indices.dropLast() where tokens[index].isWord("FROM") || tokens[index].isWord("JOIN") {
            let table = tokens[index + 1].text.lowercased()
            names[table] = table
            let rest = tokens[(index + 2)...].prefix(2)
            if rest.first?.isWord("AS") == true, let alias = rest.last { names[alias.text.lowercased()] = table }
        }
        return names
    }

    package static func problem(at offset: Int, file: RuleFile, message: String) -> RuleFileError {
        let sql = file.rule.sql
        let characters = String(decoding: sql.utf8.prefix(offset), as: UTF8.self).count
        return file.source.problem("sql", offset: characters, in: sql, message: message)
    }

    /// Adds a "did you mean" hint to SQLite's message about an unknown table or column.
    private static func addingHint(to message: String) -> String {
        for (prefix, known) in [
            ("no such table: ", FactCatalogue.tables.map(\.name)),
            ("no such column: ", FactCatalogue.tables.flatMap { $0.columns.map(\.name) }),
        ] where message.hasPrefix(prefix) {
            let name = message.dropFirst(prefix.count)
            let last = name.split(separator: ".").last.map(String.init) ?? String(name)
            let hint = didYouMean(last, among: Set(known)).map { ", did you mean '\($0)'?" } ?? ""
            return "\(prefix.dropLast(2)) '\(name)'\(hint)"
        }
        return message
    }
}
