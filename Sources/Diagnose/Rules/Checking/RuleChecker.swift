import Facts
package import RuleFormat

/// Validates rule files, and reports each problem with its line and column.
///
/// Reuse one checker for many files: it builds the test store only once.
package final class RuleChecker {
    private let graph: RuleGraph
    private let dependencies: Dependencies
    private let procedures: [String: [[String]]]
    private let bench: TestBench

    /// - Parameters:
    ///   - graph: all rules there are, for `explains`.
    ///   - dependencies: the functions that `breaks` and `symptom_of` may name.
    ///   - procedures: names that `fix` may call, each with the lists of columns of which a rule must return one.
    package init(
        graph: RuleGraph,
        dependencies: Dependencies,
        procedures: [String: [[String]]]
    ) throws {
        self.graph = graph
        self.dependencies = dependencies
        self.procedures = procedures
        bench = try TestBench()
    }

    /// Returns all problems of a rule file, sorted by position.
    package func problems(in file: RuleFile) throws -> [RuleFileError] {
        var problems =
            GraphCheck.problems(file, graph: graph, dependencies: dependencies) + QueryCheck.unusedParameters(file)
            + BasisCheck.undeclaredCases(file)
        for table in file.rule.tables where FactCatalogue.table(named: table.name) != nil {
            problems.append(
                file.source.problem(
                    "tables.\(table.name)",
                    message: "'\(table.name)' is a fact table; choose another name"
                )
            )
        }
        var statements: [RuleStatement] = []
        for query in file.queries {
            problems += CommandCheck.problems(query, procedures: procedures.keys.sorted())
            do {
                statements.append(try bench.connection.prepare(query.rule.statement))
            } catch let error as RuleSQLError {
                return problems + [QueryCheck.problem(error, file: query)]
            }
        }
        let columns = statements.flatMap(\.columns) + (file.rule.cases.isEmpty ? [] : [Rule.caseColumn])
        problems += try TestCheck.problems(file, columns: columns, bench: bench)
        problems += TemplateCheck.problems(inWordsOf: file, statements: statements)

        // Only tests can show which query selects which case, and which severities its rows have.
        let tests = file.rule.cases.isEmpty && !file.rule.isInference ? [] : file.tests
        let rows = tests.flatMap { test in (try? bench.with(test.given) { try bench.rows(test, of: file.rule) }) ?? [] }
        for (query, statement) in zip(file.queries, statements) {
            problems += QueryCheck.problems(query, statement: statement)
            let own = rows.filter { $0.queryName == query.rule.queryName }
            var names = Set(own.map { $0[Rule.caseColumn]?.text })
            if !statement.columns.contains(Rule.caseColumn) { names = [nil] }
            for name in names {
                let variant = query.applying(name)
                problems += CommandCheck.problems(variant, procedures: procedures.keys.sorted())
                problems += CommandCheck.missingColumns(variant, columns: statement.columns, procedures: procedures)
                problems += TemplateCheck.problems(variant, statement: statement)
                let findings = own.filter { ($0[Rule.caseColumn]?.text == name) || names == [nil] }
                problems += BasisCheck.problems(variant, rows: findings)
            }
        }
        problems += TestCheck.caseProblems(file, rows: rows)
        return Set(problems).sorted {
            ($0.file, $0.line, $0.column, $0.message) < ($1.file, $1.line, $1.column, $1.message)
        }
    }
}
