package import Facts
import GRDB
package import RuleFormat

/// A fact store that rule tests reuse, one test at a time.
package final class TestBench {
    package let store: FactStore
    package let connection: RuleConnection

    package init() throws {
        store = try FactStore()
        connection = try RuleConnection(store)
    }

    /// Fills the store with the facts of a test, runs the body, and empties it again.
    package func with<Result>(_ given: [GivenTable], body: () throws -> Result) throws -> Result {
        defer {
            try? store.database.write { db in
                for table in given { try? db.execute(sql: "DELETE FROM \(table.table)") }
            }
        }
        try store.add(given: given)
        return try body()
    }

    package func rows(_ test: RuleTest, of rule: Rule) throws -> [ResultRow] {
        try connection.rows(of: rule.setting(parameters: test.parameters), budget: .user)
    }
}
