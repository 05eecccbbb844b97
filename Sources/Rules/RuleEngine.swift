import Dispatch
package import Facts
import GRDB
package import RuleFormat
import Synchronization

/// Runs rules over a store.
///
/// A failing rule yields an outcome; it never aborts the scan.
package struct RuleEngine: Sendable {
    private let store: FactStore

    package init(store: FactStore) {
        self.store = store
    }

    /// One outcome for each rule, in their order.
    package func evaluate(_ rules: [Rule]) throws -> [RuleOutcome] {
        let scope = try store.read { try EvaluationScope($0) }
        let waiting = Mutex(rules.indices)
        let outcomes = Mutex([RuleOutcome?](repeating: nil, count: rules.count))
        // SQLite counts memory for the whole process, so rules with a tight budget run alone.
        DispatchQueue.concurrentPerform(iterations: rules.contains(where: \.isUserMade) ? 1 : 2) { _ in
            let connection = Result { try RuleConnection(store) }
            while let index = waiting.withLock({ $0.popFirst() }) {
                let outcome = Self.outcome(of: rules[index], scope, connection)
                outcomes.withLock { $0[index] = outcome }
            }
        }
        return outcomes.withLock { $0.compactMap { $0 } }
    }

    private static func outcome(
        of rule: Rule,
        _ scope: EvaluationScope,
        _ connection: Result<RuleConnection, any Error>
    ) -> RuleOutcome {
        do {
            let status = try status(of: rule, scope, connection.get())
            return RuleOutcome(rule: rule, status: status, machines: scope.machines(rule.reading?.needed ?? []))
        } catch {
            return RuleOutcome(rule: rule, status: .broken("\(rule.id): \(error)"))
        }
    }

    private static func status(
        of rule: Rule,
        _ scope: EvaluationScope,
        _ connection: RuleConnection
    ) throws -> RuleOutcome.Status {
        if let reason = scope.versionReason(rule) ?? scope.topologyReason(rule) { return .notEvaluated(reason) }
        // A damaged capture can prove a fault, but never its absence.
        var doubt: String?
        if let reading = rule.reading {
            doubt = scope.reasonNotToEvaluate(reading.needed)
            if let reason = scope.reasonNotToEvaluate(reading.needed.filter(scope.emptyTables.contains)) {
                return .notEvaluated(reason)
            }
            // Preparing costs more than running: skip queries that can't return a row.
            if !scope.emptyTables.isDisjoint(with: reading.decisive) {
                return doubt.map { .notEvaluated($0) } ?? .clean
            }
        }
        let statement = try connection.prepare(rule.sql, isChecked: rule.reading != nil)
        if rule.reading == nil,
            let reason = scope.reasonNotToEvaluate(RuleNeeds(rule.sql, statement.reads).tables)
        {
            return .notEvaluated(reason)
        }
        let rows = try statement.rows(rule.parameters, budget: rule.isUserMade ? .user : .stock)
        return rows.isEmpty ? doubt.map { .notEvaluated($0) } ?? .clean : .fired(rows)
    }

    /// Runs a user's read-only query; returns its columns even if there are no rows.
    package func query(_ sql: String) throws -> (columns: [String], rows: [ResultRow]) {
        try store.read { db in
            let statement = try db.makeStatement(sql: sql)
            let columns = statement.columnNames
            let rows = try Row.fetchAll(statement).map { row in
                ResultRow(
                    columns: columns,
                    values: row.databaseValues.map { FactValue.fromDatabaseValue($0) ?? .null } as [FactValue]
                )
            }
            return (columns, Array(rows.prefix(RuleBudget.stock.rows)))
        }
    }
}
