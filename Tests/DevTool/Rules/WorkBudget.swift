import Facts
import RuleFormat
import Rules

/// Measures the cost of a query on a large cluster, to catch quadratic joins before they ship.
///
/// It counts SQLite's instructions instead of seconds, so a rule passes or fails alike on every host.
final class WorkBudget {
    /// Millions of instructions for one query: twice what the most expensive stock rule takes on 1000 nodes.
    private static let limit = 20

    private let nodes: Int
    private let connection: RuleConnection
    private let store: FactStore

    init(nodes: Int) throws {
        self.nodes = nodes
        store = try GeneratedStore.make(nodes: nodes)
        connection = try RuleConnection(store)
    }

    func problems(_ file: RuleFile) throws -> [RuleFileError] {
        var budget = RuleBudget.stock
        // Let a slow query finish, to say how slow it is. Memory is counted for the whole process.
        budget.seconds = 30
        budget.memory = .max
        let millions: Int
        do {
            let statement = try connection.prepare(file.rule.statement)
            _ = try statement.rows(file.rule.parameters, budget: budget)
            millions = statement.instructionCount / 1_000_000
        } catch {
            return [file.source.problem("sql", message: "on \(nodes) generated nodes the query fails: \(error)")]
        }
        guard millions > Self.limit else { return [] }
        let message =
            "the query takes \(millions) million SQLite instructions on \(nodes) generated nodes; "
            + "\(Self.limit) million are allowed"
        return [file.source.problem("sql", message: message)]
    }
}
