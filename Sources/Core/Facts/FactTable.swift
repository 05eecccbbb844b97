/// A kind of fact: a Swift value that is one row of one documented table.
///
/// It is declared as a struct with a documented property for each column; initializer and table are generated from that
/// (`FactGenerator`).
package protocol Fact: Sendable {
    static var table: FactTable { get }
    /// Calls `body` with the value of each column, in order.
    func forEachCell(_ body: (FactValue) -> Void)
}

extension Fact {
    /// The SQL names of the columns that are not named after their properties; `FactGenerator` reads them.
    typealias ColumnNames = KeyValuePairs<any PartialKeyPath<Self> & Sendable, String>

    /// At least one of these collectors must have succeeded somewhere for an empty table to mean anything.
    static var filledBy: [CollectorName] { [] }
    /// The columns of each index, for a table that may be large and that subqueries search once for each row.
    static var indexes: [[String]] { [] }
}

/// User data: key and client names, left out of the store unless the operator asks for it.
package typealias UserText = String

/// The declaration of a table.
///
/// DDL, inserts, the catalogue and redaction all follow from it.
package struct FactTable: Sendable {
    package let name: String
    package let meaning: String
    package let filledBy: [CollectorName]
    let indexes: [[String]]
    package let columns: [FactColumn]

    init(_ name: String, meaning: String, filledBy: [CollectorName], indexes: [[String]] = [], columns: [FactColumn]) {
        self.name = name
        self.meaning = meaning
        self.filledBy = filledBy
        self.indexes = indexes
        self.columns = columns
    }

    /// The first sentence of its meaning.
    package var summary: String { meaning.firstRange(of: ". ").map { String(meaning[...$0.lowerBound]) } ?? meaning }

    /// Only captured traffic fills the table.
    package var isTrafficOnly: Bool { !filledBy.isEmpty && filledBy.allSatisfy(CollectorName.traffic.contains) }

    package var createStatement: String {
        let list = columns.map { "\($0.name) \($0.type.rawValue)" }.joined(separator: ", ")
        let table = "CREATE TABLE \(name) (\(list)) STRICT"
        return indexes.reduce(table) { statements, index in
            statements + "; CREATE INDEX \(name)_by_\(index[0]) ON \(name) (\(index.joined(separator: ", ")))"
        }
    }

    var columnList: String { columns.map(\.name).joined(separator: ", ") }

    package var insertStatement: String { insertStatement(rows: 1) }

    /// OR FAIL spares SQLite a journal for each statement; after an error the whole transaction is rolled back.
    func insertStatement(rows: Int) -> String {
        let row = "(?" + String(repeating: ", ?", count: columns.count - 1) + ")"
        return "INSERT OR FAIL INTO \(name) VALUES \(row)" + String(repeating: ", \(row)", count: rows - 1)
    }
}
