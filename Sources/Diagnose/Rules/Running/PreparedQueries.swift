package import Facts
import RuleFormat
import Synchronization

/// A connection to a store that prepares each query of the stock rules only once.
///
/// Preparing a query takes four times as long as running it on a small cluster. The statements stay valid when the
/// store gets other rows.
package final class PreparedQueries: Sendable {
    private struct Key: Hashable {
        let rule: String
        let query: String?
    }

    private struct State {
        let connection: RuleConnection
        var statements: [Key: RuleStatement] = [:]

        mutating func statement(for query: Rule) throws -> RuleStatement {
            let key = Key(rule: query.id, query: query.queryName)
            if let known = statements[key] { return known }
            let statement = try connection.prepare(query.statement, isChecked: true)
            statements[key] = statement
            return statement
        }
    }

    private let state: Mutex<State>

    /// Opens the connection and loads the schema, which can't be read while the store is being written.
    ///
    /// - Throws: `RuleSQLError` if the store can't be opened.
    package init(_ store: FactStore) throws {
        let connection = try RuleConnection(store)
        _ = try connection.prepare("SELECT 1 FROM run", isChecked: true)
        state = Mutex(State(connection: connection))
    }

    /// Prepares a query in advance; `rows(of:)` reports any error.
    func prepare(_ query: Rule) {
        state.withLock { _ = try? $0.statement(for: query) }
    }

    func rows(of query: Rule) throws -> [ResultRow] {
        try state.withLock { try $0.statement(for: query).rows(of: query, budget: query.isCustom ? .user : .stock) }
    }
}
