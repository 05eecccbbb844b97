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
        let connection = try RuleConnection(store)
        return scope.outcomes(
            of: rules,
            from: rules.flatMap(\.queries).map { Self.outcome(of: $0, in: scope, connection: connection) }
        )
    }

    /// Runs `derive` to complete the store, then evaluates the rules, on two threads if all are stock rules.
    ///
    /// Preparing queries takes a fifth of a small scan, so those whose tables have rows are prepared while `derive`
    /// runs.
    package func evaluate(_ rules: [Rule], after derive: @Sendable @escaping () throws -> Void) async throws
        -> [RuleOutcome]
    {
        // SQLite counts memory for the whole process, so rules with a tight budget run alone.
        guard rules.allSatisfy({ $0.tableUsage != nil && !$0.isCustom }) else {
            try derive()
            return try evaluate(rules)
        }
        let queries = rules.flatMap(\.queries)
        async let emptyTables = store.read(FactCatalogue.emptyTables)
        let connection = try RuleConnection(store)
        // Load the schema now: it is locked while `derive` writes.
        _ = try connection.prepare("SELECT 1 FROM run", isChecked: true)
        let empty = try await emptyTables
        let isDerived = Atomic(false)
        let complete: @Sendable () throws -> EvaluationScope = {
            defer { isDerived.store(true, ordering: .relaxed) }
            try derive()
            return try store.read(EvaluationScope.init)
        }
        async let derived = complete()
        let prepared = queries.map { rule -> RuleStatement? in
            guard !isDerived.load(ordering: .relaxed), let reading = rule.tableUsage,
                empty.isDisjoint(with: reading.decisive)
            else { return nil }
            return try? connection.prepare(rule.statement, isChecked: true)
        }
        let scope = try await derived

        let waiting = Mutex(queries.indices.filter { prepared[$0] == nil })
        let work: @Sendable (RuleConnection) -> [(Int, RuleOutcome)] = { connection in
            AnyIterator { waiting.withLock { $0.popLast() } }.map {
                ($0, Self.outcome(of: queries[$0], in: scope, connection: connection))
            }
        }
        async let others = work(RuleConnection(store))
        let own =
            queries.indices.compactMap { index in
                prepared[index].map {
                    (index, Self.outcome(of: queries[index], in: scope, connection: connection, prepared: $0))
                }
            } + work(connection)
        return try await scope.outcomes(of: rules, from: (own + others).sorted { $0.0 < $1.0 }.map(\.1))
    }

    private static func outcome(
        of rule: Rule,
        in scope: EvaluationScope,
        connection: RuleConnection,
        prepared: RuleStatement? = nil
    ) -> RuleOutcome {
        do {
            let status = try status(of: rule, in: scope) {
                try prepared ?? connection.prepare(rule.statement, isChecked: rule.tableUsage != nil)
            }
            return RuleOutcome(rule: rule, status: status, machines: scope.machines(rule.tableUsage?.needed ?? []))
        } catch {
            return RuleOutcome(rule: rule, status: .broken("\(rule.id): \(error)"))
        }
    }

    private static func status(
        of rule: Rule,
        in scope: EvaluationScope,
        prepare: () throws -> RuleStatement
    ) throws -> RuleOutcome.Status {
        if let reason = scope.versionReason(rule) ?? scope.topologyReason(rule) { return .notEvaluated(reason) }
        // A damaged capture can prove a fault, but never its absence.
        var inconclusiveReason = scope.partialInputReason
        if let reading = rule.tableUsage {
            inconclusiveReason = scope.reasonNotToEvaluate(reading.needed) ?? inconclusiveReason
            // Most scans see no files and machines, and what the nodes say may be enough.
            let missing = reading.needed.filter {
                scope.emptyTables.contains($0) && !EvaluationScope.local.contains($0)
            }
            if let reason = scope.reasonNotToEvaluate(missing) { return .notEvaluated(reason) }
            // Preparing costs more than running: skip queries that can't return a row.
            if !scope.emptyTables.isDisjoint(with: reading.decisive) {
                return inconclusiveReason.map { .notEvaluated($0) } ?? .clean
            }
        }
        let statement = try prepare()
        if rule.tableUsage == nil,
            let reason = scope.reasonNotToEvaluate(RuleNeeds(rule, reads: statement.reads).tables)
        {
            return .notEvaluated(reason)
        }
        let rows = try statement.rows(of: rule, budget: rule.isCustom ? .user : .stock)
        return rows.isEmpty ? inconclusiveReason.map { .notEvaluated($0) } ?? .clean : .fired(rows)
    }

    /// Runs a user's read-only query; returns its columns even if there are no rows.
    package func query(_ sql: String) throws -> (columns: [String], rows: [ResultRow]) {
        try store.read { db in
            if let connection = db.sqliteConnection { AddressFunctions.register(on: connection) }
            let statement = try db.makeStatement(sql: sql)
            let columns = statement.columnNames
            let rows = try Row.fetchAll(statement).map { row in
                ResultRow(
                    columns: columns,
                    values: row.databaseValues.map { FactValue.fromDatabaseValue($0) ?? .null } as [FactValue]
                )
            }
            return (columns, rows)
        }
    }
}
