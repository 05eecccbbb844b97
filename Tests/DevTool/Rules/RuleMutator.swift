import RuleFormat
import Rules

/// Mutation testing for rules: removes each condition of a query in turn, and expects some test to fail.
final class RuleMutator {
    /// A condition whose removal fails no test.
    struct Survivor {
        let condition: String
        let problem: RuleFileError
    }

    private let bench: TestBench

    init() throws {
        bench = try TestBench()
    }

    /// How many conditions the query has, and those that no test covers.
    func survivors(in file: RuleFile) throws -> (conditions: Int, survivors: [Survivor]) {
        let results = try file.queries.map { try survivors(in: $0, of: file.rule) }
        return (results.map(\.conditions).reduce(0, +), results.flatMap(\.survivors))
    }

    private func survivors(in file: RuleFile, of whole: Rule) throws -> (conditions: Int, survivors: [Survivor]) {
        let sql = Array(file.rule.sql.utf8)
        // `ON 1 = 1` is not a condition: it is how a cross join is written.
        let conditions = SQLTokens(file.rule.sql).conjuncts.filter { range in
            !["1", "1 = 1", "TRUE"].contains(String(decoding: sql[range], as: UTF8.self))
        }
        var alive: [(range: Range<Int>, statement: RuleStatement)] = conditions.compactMap { range in
            var mutant = file.rule
            mutant.sql = String(
                decoding: sql[..<range.lowerBound] + Array("1".utf8) + sql[range.upperBound...],
                as: UTF8.self
            )
            // A mutant that fails to prepare counts as caught.
            return (try? bench.connection.prepare(mutant.statement)).map { (range, $0) }
        }
        for test in file.tests where !alive.isEmpty {
            alive = try bench.with(test.given) {
                let others = try bench.rows(test, of: whole).filter { $0.queryName != file.rule.queryName }
                return alive.filter { mutant in
                    let rows = try? mutant.statement.rows(
                        of: file.rule.setting(parameters: test.parameters),
                        budget: .user
                    )
                    return rows.map { (others + $0).matches(test.expect[...]) } ?? false
                }
            }
        }
        let survivors = alive.map { mutant in
            let text = String(decoding: sql[mutant.range], as: UTF8.self)
            let condition = text.split(whereSeparator: \.isWhitespace).joined(separator: " ")
            let message = "no test fails without the condition '\(condition)'"
            return Survivor(
                condition: condition,
                problem: QueryCheck.problem(at: mutant.range.lowerBound, file: file, message: message)
            )
        }
        return (conditions.count, survivors)
    }
}
