import Facts
import GRDB
import RuleFormat
import Rules

/// A fact store that rule tests reuse, one test at a time.
final class TestBench {
    let store: FactStore
    let connection: RuleConnection

    init() throws {
        store = try FactStore()
        connection = try RuleConnection(store)
    }

    /// Fills the store with the facts of a test, runs the body, and empties it again.
    func with<Result>(_ given: [GivenTable], body: () throws -> Result) throws -> Result {
        defer {
            try? store.database.write { db in
                for table in given { try? db.execute(sql: "DELETE FROM \(table.table)") }
            }
        }
        try store.add(given: given)
        return try body()
    }

    func rows(_ test: RuleTest, of rule: Rule) throws -> [ResultRow] {
        try connection.rows(of: rule.setting(parameters: test.parameters), budget: .user)
    }
}
