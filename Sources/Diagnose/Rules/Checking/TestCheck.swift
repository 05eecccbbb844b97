import Facts
package import RuleFormat
import UserText

/// Checks that a rule has a positive and a negative test, that they use existing facts, and that they pass.
enum TestCheck {
    static func problems(_ file: RuleFile, columns: [String], bench: TestBench) throws -> [RuleFileError] {
        var problems: [RuleFileError] = []
        let tests = file.tests
        if !tests.contains(where: { !$0.expect.isEmpty }) {
            problems.append(file.testSource.problem("tests", message: "the rule needs a test in which it fires"))
        }
        if !tests.contains(where: \.expect.isEmpty) {
            problems.append(
                file.testSource.problem("tests", message: "the rule needs a test in which it does not fire")
            )
        }
        return try problems + failures(file, columns: columns, bench: bench)
    }

    /// Cases that no test reaches, and cases that a test reaches but the rule lacks.
    static func caseProblems(_ file: RuleFile, rows: [ResultRow]) -> [RuleFileError] {
        let reached = Set(rows.flatMap { [$0.queryName, $0[Rule.caseColumn]?.text] }.compactMap(\.self))
        let known = Set(file.rule.cases.map(\.name))
        return known.subtracting(reached).map {
            file.source.problem(
                "cases.\($0)",
                message: "no test in which '\($0)' fires; the column \"case\" selects it"
            )
        }
            + reached.subtracting(known).map {
                file.source.problem("cases", message: "the query returns '\($0)', which is not a case")
            }
    }

    /// Validates and runs every test.
    private static func failures(_ file: RuleFile, columns: [String], bench: TestBench) throws -> [RuleFileError] {
        var problems: [RuleFileError] = []
        let tests = file.tests
        for (index, test) in tests.enumerated() {
            if tests[..<index].contains(where: { $0.name == test.name }) {
                problems.append(
                    file.testSource.problem("tests.\(index).name", message: "two tests are called '\(test.name)'")
                )
            }
            let wrong =
                wrongNames(test, path: "tests.\(index)", file: file)
                + wrongColumns(test, path: "tests.\(index)", columns: columns, file: file)
            problems += wrong
            if wrong.isEmpty { problems += try failure(test, path: "tests.\(index)", file: file, bench: bench) }
        }
        return problems
    }

    /// Validates and runs one test, and returns its first problem.
    static func problem(_ index: Int, file: RuleFile, columns: [String], bench: TestBench) throws -> RuleFileError? {
        let test = file.tests[index]
        let path = "tests.\(index)"
        let wrong =
            wrongNames(test, path: path, file: file) + wrongColumns(test, path: path, columns: columns, file: file)
        return try wrong.first ?? failure(test, path: path, file: file, bench: bench).first
    }

    private static func wrongNames(_ test: RuleTest, path: String, file: RuleFile) -> [RuleFileError] {
        var problems: [RuleFileError] = []
        for given in test.given {
            let place = "\(path).given.\(given.table)"
            guard let table = FactCatalogue.table(named: given.table) else {
                let hint = suggestion(given.table, among: FactCatalogue.tables.map(\.name))
                problems.append(
                    file.testSource.problem(place, message: "there is no fact table '\(given.table)'\(hint)")
                )
                continue
            }
            for (index, row) in given.rows.enumerated() {
                for (name, value) in row.sorted(by: { $0.key < $1.key }) {
                    let cell = "\(place).\(index).\(name)"
                    guard let column = table.columns.first(where: { $0.name == name }) else {
                        let hint = suggestion(name, among: table.columns.map(\.name))
                        problems.append(
                            file.testSource.problem(
                                cell,
                                message: "table '\(given.table)' has no column '\(name)'\(hint)"
                            )
                        )
                        continue
                    }
                    if !column.type.accepts(value) {
                        let message = "'\(given.table).\(name)' is \(column.type.rawValue.lowercased())"
                        problems.append(
                            file.testSource.problem(cell, message: "\(message), but the value is \(value.literal)")
                        )
                    }
                }
            }
        }
        let parameters = file.rule.allParameters.map(\.name)
        for name in test.parameters.keys.sorted() where !parameters.contains(name) {
            let hint = suggestion(name, among: parameters)
            problems.append(
                file.testSource.problem(
                    "\(path).parameters.\(name)",
                    message: "the rule has no parameter '\(name)'\(hint)"
                )
            )
        }
        return problems
    }

    private static func wrongColumns(_ test: RuleTest, path: String, columns: [String], file: RuleFile)
        -> [RuleFileError]
    {
        test.expect.enumerated().flatMap { index, row in
            row.keys.sorted().filter { !columns.contains($0) }.map { name in
                let hint = suggestion(name, among: columns)
                let message = "'\(name)' is not a column of the result\(hint)"
                return file.testSource.problem("\(path).expect.\(index).\(name)", message: message)
            }
        }
    }

    private static func suggestion(_ word: String, among known: [String]) -> String {
        didYouMean(word, among: known).map { ", did you mean '\($0)'?" } ?? ""
    }

    private static func failure(
        _ test: RuleTest,
        path: String,
        file: RuleFile,
        bench: TestBench
    ) throws -> [RuleFileError] {
        let rows: [ResultRow]
        do {
            rows = try bench.with(test.given) { try bench.rows(test, of: file.rule) }
        } catch {
            return [file.testSource.problem("\(path).name", message: "test '\(test.name)': \(error)")]
        }
        guard !rows.matches(test.expect[...]) else { return [] }
        let seen = rows.map { row in "{" + row.cells.map { "\($0.column): \($0.value)" }.joined(separator: ", ") + "}" }
        var message = "test '\(test.name)' fails: expected \(test.expect.count) findings, got \(rows.count)"
        if !seen.isEmpty { message += ": " + seen.prefix(5).joined(separator: " ") }
        return [file.testSource.problem("\(path).name", message: message)]
    }
}

extension [ResultRow] {
    /// Each expected row matches a distinct result row, and none is left over.
    package func matches(_ expected: ArraySlice<[String: RuleScalar]>) -> Bool {
        guard let want = expected.first else { return isEmpty }
        guard count == expected.count else { return false }
        return indices.contains { index in
            guard want.allSatisfy({ self[index][$0.key] == FactValue($0.value) }) else { return false }
            var rest = self
            rest.remove(at: index)
            return rest.matches(expected.dropFirst())
        }
    }
}

extension FactType {
    func accepts(_ value: RuleScalar) -> Bool {
        switch (self, value) {
        case (_, .null), (.text, .text), (.integer, .integer), (.real, .real), (.real, .integer): true
        default: false
        }
    }
}
