import Facts
import Glibc
import Platform
import RuleFormat
import Rules

/// The time that a query takes on a big cluster, so that a quadratic join is noticed before it ships.
final class TimeBudget {
    /// Seconds of processor time for one rule.
    static let limit = 0.5

    private let nodes: Int
    private let connection: RuleConnection
    private let store: FactStore

    init(nodes: Int) throws {
        self.nodes = nodes
        store = try GeneratedStore.make(nodes: nodes)
        connection = try RuleConnection(store)
    }

    func problems(_ file: RuleFile) throws -> [RuleProblem] {
        var budget = RuleBudget.stock
        // Let a slow query finish, to say how slow it is. Memory is counted for the whole process.
        budget.seconds = 30
        budget.memory = .max
        let start = ThreadClock.seconds
        do {
            _ = try connection.prepare(file.rule.statement).rows(file.rule.parameters, budget: budget)
        } catch {
            return [file.source.problem("sql", "on \(nodes) generated nodes the query fails: \(error)")]
        }
        let seconds = ThreadClock.seconds - start
        guard seconds > Self.limit else { return [] }
        let tenths = (seconds * 10).rounded() / 10
        return [
            file.source.problem(
                "sql",
                "the query takes \(tenths) s on \(nodes) generated nodes; \(Self.limit) s are allowed"
            )
        ]
    }

}
