import Foundation
import GRDB
import GRDBSQLite
import TestSupport

/// Inserts the rows of one table of a recorded case; `fixtures/cases/README.md` has the format.
///
/// It binds cells without GRDB's arguments, which take a quarter of these tests' time in a debug build. SQLite keeps a
/// binding until it is replaced, so constants and repeated cells are bound only once.
struct RecordedTable {
    private let db: Database
    private let statement: Statement
    /// The statement's parameters for the columns that are not constant, counted from 1.
    private var parameters: [Int32] = []

    init(heading: ArraySlice<UInt8>, in db: Database) throws {
        let fields = heading.split(separator: UInt8(ascii: " "))
        let table = String(decoding: fields[0].dropFirst().dropLast(), as: UTF8.self)
        let columns = fields.dropFirst().map { $0.split(separator: UInt8(ascii: "="), maxSplits: 1) }
        let names = columns.map { String(decoding: $0[0], as: UTF8.self) }.joined(separator: ",")
        let marks = databaseQuestionMarks(count: columns.count)
        self.db = db
        // STRICT tables convert text to the column's type, or refuse it.
        statement = try db.makeStatement(sql: "INSERT INTO \(table) (\(names)) VALUES (\(marks))")
        for (parameter, column) in zip(Int32(1)..., columns) {
            if column.count == 1 { parameters.append(parameter) } else { try bind(column[1], to: parameter) }
        }
    }

    /// - Parameter nodes: the first cells of the rows, until a line with `@` names others.
    func insert(_ lines: ArraySlice<ArraySlice<UInt8>>, nodes: [ArraySlice<UInt8>]) throws {
        var nodes = nodes
        for line in lines {
            let cells = line.split(separator: UInt8(ascii: "\t"), omittingEmptySubsequences: false)
            if line.starts(with: "@\t".utf8) {
                nodes = Array(cells.dropFirst())
                continue
            }
            let targets = parameters.dropFirst(nodes.isEmpty ? 0 : 1)
            let sharedCellCount = targets.count - 1
            let hasValuePerNode = nodes.count > 1 && cells.count - sharedCellCount == nodes.count
            guard cells.count == targets.count || hasValuePerNode else {
                throw TestError("wrong number of cells: \(String(decoding: line, as: UTF8.self))")
            }
            for (cell, parameter) in zip(cells, targets) { try bind(cell, to: parameter) }
            if nodes.isEmpty { try execute(for: line) }
            for (index, node) in nodes.enumerated() {
                try bind(node, to: parameters[0])
                if hasValuePerNode { try bind(cells[sharedCellCount + index], to: parameters[targets.count]) }
                try execute(for: line)
            }
        }
    }

    private func bind(_ cell: ArraySlice<UInt8>, to parameter: Int32) throws {
        var text = String(decoding: cell, as: UTF8.self)
        if text == "-" {
            sqlite3_bind_null(statement.sqliteStatement, parameter)
        } else if text != "^" {
            if cell.first == UInt8(ascii: "\"") { text = try JSONDecoder().decode(String.self, from: Data(cell)) }
            let transient = unsafeBitCast(-1, to: sqlite3_destructor_type.self)
            sqlite3_bind_text(statement.sqliteStatement, parameter, text, Int32(text.utf8.count), transient)
        }
    }

    private func execute(for line: ArraySlice<UInt8>) throws {
        defer { sqlite3_reset(statement.sqliteStatement) }
        guard sqlite3_step(statement.sqliteStatement) == SQLITE_DONE else {
            throw TestError("\(db.lastErrorMessage ?? ""): \(String(decoding: line, as: UTF8.self))")
        }
    }
}
