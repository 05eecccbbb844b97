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
    ///
    /// - Parameter prepared: the queries that earlier evaluations of this store have prepared.
    package func evaluate(_ rules: [Rule], reusing prepared: PreparedQueries? = nil) throws -> [RuleOutcome] {
        let scope = try store.read(EvaluationScope.init)
        let prepared = try prepared ?? PreparedQueries(store)
        let queries = rules.flatMap(\.queries)
        let guarded = queries.contains { $0.tableUsage == nil } ? try RuleConnection(store) : nil
        let outcomes = queries.map { query in
            if let guarded, query.tableUsage == nil { return scope.outcome(ofCustom: query, on: guarded) }
            return scope.outcome(of: query, on: prepared)
        }
        return scope.outcomes(of: rules, from: outcomes)
    }

    /// Runs `derive` to complete the store, then evaluates the rules, on two threads if all are stock rules.
    ///
    /// While `derive` runs, the other thread calls `select` for the rules, and prepares the queries that will be needed.
    package func evaluate(_ select: () -> [Rule], after derive: @Sendable @escaping () throws -> Void) async throws
        -> [RuleOutcome]
    {
        async let emptyTables = store.read(FactCatalogue.emptyTables)
        let prepared = try PreparedQueries(store)
        var empty = try await emptyTables
        if !empty.contains(InfoFact.table.name) { empty.subtract(Self.derivedFromInfo) }
        let isDerived = Atomic(false)
        let complete: @Sendable () throws -> EvaluationScope = {
            defer { isDerived.store(true, ordering: .relaxed) }
            try derive()
            return try store.read(EvaluationScope.init)
        }
        async let derived = complete()
        let rules = select()
        let queries = rules.flatMap(\.queries)
        for query in queries where !isDerived.load(ordering: .relaxed) {
            if query.tableUsage?.mayHaveRows(without: empty) == true { prepared.prepare(query) }
        }
        let scope = try await derived
        // SQLite counts memory for the whole process, so rules with a tight budget run alone.
        guard queries.allSatisfy({ $0.tableUsage != nil && !$0.isCustom }) else {
            return try evaluate(rules, reusing: prepared)
        }

        // The second thread starts at the end, where nothing has been prepared.
        let waiting = Mutex(queries.indices)
        let work: @Sendable (PreparedQueries, _ fromEnd: Bool) -> [RuleOutcome] = { prepared, fromEnd in
            AnyIterator { waiting.withLock { fromEnd ? $0.popLast() : $0.popFirst() } }
                .map { scope.outcome(of: queries[$0], on: prepared) }
        }
        async let last = work(PreparedQueries(store), true)
        let first = work(prepared, false)
        return try await scope.outcomes(of: rules, from: first + last.reversed())
    }

    /// Derived tables that nearly always have rows if a server has responded.
    private static let derivedFromInfo =
        (InfoView.tables + [
            MemberFact.table, ShardFact.table, PlacementFact.table, CommandStatFact.table, ReplicaLinkFact.table,
        ]).map(\.name)
}

extension EvaluationScope {
    /// Evaluates a query whose tables are known, and runs it only if it can return a row.
    fileprivate func outcome(of query: Rule, on prepared: PreparedQueries) -> RuleOutcome {
        outcome(of: query) {
            let usage = query.tableUsage ?? TableUsage(query)
            // Most scans have no facts about files or hosts, and the nodes' replies may be enough.
            let missing = usage.needed.filter { emptyTables.contains($0) && !Self.local.contains($0) }
            if let reason = reasonNotToEvaluate(missing) { return .notEvaluated(reason) }
            let rows = usage.mayHaveRows(without: emptyTables) ? try prepared.rows(of: query) : []
            // A damaged capture can prove a fault, but never its absence.
            if rows.isEmpty, let reason = reasonNotToEvaluate(usage.needed) { return .notEvaluated(reason) }
            return status(for: rows)
        }
    }

    /// Evaluates a query that was read from a file, under the guard, which also finds the tables that it reads.
    fileprivate func outcome(ofCustom query: Rule, on connection: RuleConnection) -> RuleOutcome {
        outcome(of: query) {
            let statement = try connection.prepare(query.statement)
            if let reason = reasonNotToEvaluate(RuleNeeds(query, reads: statement.reads).tables) {
                return .notEvaluated(reason)
            }
            return status(for: try statement.rows(of: query, budget: query.isCustom ? .user : .stock))
        }
    }

    private func outcome(of query: Rule, run: () throws -> RuleOutcome.Status) -> RuleOutcome {
        do {
            let status = try (versionReason(query) ?? topologyReason(query)).map { .notEvaluated($0) } ?? run()
            return RuleOutcome(rule: query, status: status, hosts: hosts(query.tableUsage?.needed ?? []))
        } catch {
            return RuleOutcome(rule: query, status: .broken("\(query.id): \(error)"))
        }
    }

    private func status(for rows: [ResultRow]) -> RuleOutcome.Status {
        rows.isEmpty ? partialInputReason.map { .notEvaluated($0) } ?? .clean : .fired(rows)
    }
}
