package import ClusterModel
package import GRDB

/// Query helpers that cache prepared statements.
extension Database {
    package func rows(_ sql: String, arguments: StatementArguments = StatementArguments()) throws -> [Row] {
        try Row.fetchAll(cachedStatement(sql: sql), arguments: arguments)
    }

    /// Iterates over rows; don't run the same query until done.
    package func cursor(_ sql: String, arguments: StatementArguments = StatementArguments()) throws -> RowCursor {
        try Row.fetchCursor(cachedStatement(sql: sql), arguments: arguments)
    }

    package func nodeNames(_ sql: String) throws -> [NodeName] { try NodeName.fetchAll(cachedStatement(sql: sql)) }

    package func strings(_ sql: String) throws -> [String] { try String.fetchAll(cachedStatement(sql: sql)) }
}
