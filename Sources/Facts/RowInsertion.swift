import Synchronization

/// A table's insert logic, built on the first row: most tables stay empty in most scans.
final class RowInsertion: Sendable {
    struct Plan: Sendable {
        /// One for each column.
        let cells: [CellBinding]
        let statement: String
    }

    private let table: FactTableDescription
    private let bindings: [@Sendable () -> CellBinding]
    private let made = Mutex<Plan?>(nil)

    init(_ table: FactTableDescription, _ bindings: [@Sendable () -> CellBinding]) {
        self.table = table
        self.bindings = bindings
    }

    var plan: Plan {
        made.withLock { made in
            if let made { return made }
            let plan = Plan(cells: bindings.map { $0() }, statement: table.insertStatement)
            made = plan
            return plan
        }
    }
}
