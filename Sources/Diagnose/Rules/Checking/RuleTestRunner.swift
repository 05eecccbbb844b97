package import RuleFormat

/// Runs the tests of rules one by one.
package final class RuleTestRunner {
    private let bench: TestBench

    package init() throws {
        bench = try TestBench()
    }

    /// Runs the file's tests and returns one entry for each; `problem` is nil if the test passed.
    package func run(_ file: RuleFile) throws -> [(name: String, problem: RuleFileError?)] {
        var columns = [Rule.caseColumn]
        for query in file.queries {
            do {
                columns += try bench.connection.prepare(query.rule.statement).columns
            } catch let error as RuleSQLError {
                return [("the query", QueryCheck.problem(error, file: query))]
            }
        }
        return try file.tests.indices.map { index in
            (file.tests[index].name, try TestCheck.problem(index, file: file, columns: columns, bench: bench))
        }
    }
}
