import GRDB

/// Adds the rows of one table from the store of another scan, and adapts their names, password numbers and paths.
///
/// See `FactStore.add(from:replacing:passwords:madeOn:where:)` for the parameters.
struct TableMerger {
    private let table: FactTable
    private let replacements: [String: String]
    private let passwords: [Int: Int]?
    private let place: String

    // The positions of the columns that need special handling; nil if the table has no such column.
    private let nodeIndex: Int?
    private let hostIndex: Int?
    private let passwordIndex: Int?
    private let pathIndex: Int?

    init(_ table: FactTable, replacements: [String: String], passwords: [Int: Int]?, place: String) {
        self.table = table
        self.replacements = replacements
        self.passwords = passwords
        self.place = place
        let columns = table.columns.map(\.name)
        // A row with both columns belongs to the observer, which reported it about the other node.
        nodeIndex = columns.firstIndex(of: "observer") ?? columns.firstIndex(of: "node")
        hostIndex = columns.firstIndex(of: "machine")
        passwordIndex = columns.firstIndex(of: "value_no")
        pathIndex = columns.firstIndex(of: "real_path")
    }

    /// - Parameter isWanted: selects a row by its node and host, after their names have been replaced.
    func addRows(from source: Database, to target: Database, where isWanted: (_ node: String?, _ host: String?) -> Bool)
        throws
    {
        let insertion = try target.makeStatement(sql: table.insertStatement)
        let columns = table.columns.map(\.name).joined(separator: ", ")
        let rows = try Row.fetchCursor(source, sql: "SELECT \(columns) FROM \(table.name)")
        while let row = try rows.next() {
            let values = adaptedValues(of: row)
            let node = nodeIndex.flatMap { String.fromDatabaseValue(values[$0]) }
            let host = hostIndex.flatMap { String.fromDatabaseValue(values[$0]) }
            if isWanted(node, host) { try insertion.execute(arguments: StatementArguments(values)) }
        }
    }

    /// The values of a row, with replaced texts, our password number, and `place` before an absolute path.
    private func adaptedValues(of row: Row) -> [DatabaseValue] {
        var values = Array(row.databaseValues).map(replacingText)
        if let passwords, let passwordIndex, let number = Int.fromDatabaseValue(values[passwordIndex]) {
            values[passwordIndex] = passwords[number]?.databaseValue ?? .null
        }
        if let pathIndex, let path = String.fromDatabaseValue(values[pathIndex]), path.hasPrefix("/") {
            values[pathIndex] = "\(place):\(path)".databaseValue
        }
        return values
    }

    private func replacingText(in value: DatabaseValue) -> DatabaseValue {
        guard case .string(let text) = value.storage, let replacement = replacements[text] else { return value }
        return replacement.databaseValue
    }
}
