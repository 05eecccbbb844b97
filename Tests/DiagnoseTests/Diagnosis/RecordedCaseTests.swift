import Derivations
import Diagnosis
import Examination
import Facts
import Foundation
import GRDB
import RuleFormat
import Rules
import StockRules
import TestSupport
import Testing

@testable import RuleCompiler

@Suite struct RecordedCaseGoldenTests {
    @Test("the facts of a real scan give the same findings and causes", arguments: RecordedCase.names)
    func findings(_ name: String) async throws {
        let recorded = try await #require(RecordedCase.all[name]).value
        if ProcessInfo.processInfo.environment["RCDOCTOR_UPDATE_GOLDEN"] != nil { return try recorded.update() }
        #expect(recorded.findings == recorded.expected, "fixtures/cases/\(name).txt; make golden updates it")
    }

    @Test("the rules and the model of the impact agree on outages", arguments: RecordedCase.names)
    func impact(_ name: String) async throws {
        let examination = try await #require(RecordedCase.all[name]).value.examination
        let diagnosis = examination.diagnosis
        let failing = examination.kind == .live ? diagnosis.cluster.impact.failing : []
        #expect(failing.isEmpty || [.errors, .critical].contains(diagnosis.verdict))
        let reasons: [String: OutageReason] = [
            "memory/oom-noeviction": .outOfMemory, "replication/min-replicas-blocks-writes": .tooFewReplicas,
            "persistence/rdb-save-failing": .saveFailed, "persistence/aof-write-failing": .saveFailed,
        ]
        let reported = diagnosis.findings.filter { examination.kind == .live && $0.clientEffect == .writesFail }
        let modelled = Set(failing.compactMap(\.service.reason)).intersection(reasons.values)
        #expect(Set(reported.compactMap { reasons[$0.rule.id] }) == modelled)
    }
}

/// Each condition of a query is taken out in turn, and few go unnoticed by tests and recorded cases.
@Suite struct MutationTests {
    @Test func slotRules() async throws {
        try await Self.mutate(StockRules.all.filter { $0.id.hasPrefix("slots/") }, maxUntested: 14)
    }

    @Suite(.integration) struct Integration {
        @Test func allRules() async throws { try await mutate(StockRules.all, maxUntested: 270) }
    }

    /// - Parameter maxUntested: lower it when tests cover more; never raise it.
    private static func mutate(_ rules: [Rule], maxUntested: Int) async throws {
        var cases: [RecordedCase] = []
        for name in RecordedCase.names { cases.append(try await #require(RecordedCase.all[name]).value) }
        let mutator = try RuleMutator()
        var alive = try rules.flatMap { try mutator.survivors(in: Self.file(of: $0.id)).survivors }
        for recorded in cases {
            let outcomes = recorded.examination.diagnosis.outcomes.filter {
                if case .notEvaluated = $0.status { false } else { true }
            }
            let shown = Dictionary(outcomes.map { ($0.rule.id, $0) }) { first, _ in first }
            func hasRun(_ survivor: RuleMutator.Survivor) -> Bool {
                shown[survivor.query.id]?.rule.queries.contains { $0.queryName == survivor.query.queryName } ?? false
            }
            let run = alive.filter(hasRun)
            guard !run.isEmpty else { continue }
            alive.removeAll(where: hasRun)
            alive += try mutator.survivors(run, in: recorded.examination.store) { query, rows in
                guard let outcome = shown[query.id] else { return true }
                let rule = outcome.rule
                let all = Set(outcome.rows.map { Fingerprint.of(rule, row: $0) })
                let own = outcome.rows.filter { $0.queryName == query.queryName }.map { Fingerprint.of(rule, row: $0) }
                let isNoneLost = Set(rows.map { Fingerprint.of(rule, row: $0) }).isSuperset(of: own)
                // Further rows of these kinds might not be reported.
                return isNoneLost
                    && rows.allSatisfy { row in
                        all.contains(Fingerprint.of(rule, row: row)) || rule.applying(row).isSuspect || rule.isFallback
                            || recorded.transient.contains(rule.id)
                    }
            }
        }
        let list = alive.map { "\($0.problem.file):\($0.problem.line): \($0.condition)" }.sorted().joined(
            separator: "\n"
        )
        #expect(alive.count <= maxUntested, "\(list)")
        // Versions of SQLite may differ in a few.
        #expect(alive.count > maxUntested - 10, "lower maxUntested to \(alive.count)")
    }

    private static func file(of id: String) throws -> RuleFile {
        let path = "rules/\(id).yaml"
        var file = try RuleReader.read(ProjectDirectory.text(path), id: id, file: path)
        if let text = try? ProjectDirectory.text("rules/\(id)\(RuleFileKind.testsSuffix)") {
            file.tests += try RuleReader.readTests(text, of: file.rule, file: path).tests
        }
        return file
    }
}

extension RuleMutator {
    /// The surviving mutants that the recorded cases don't catch either.
    ///
    /// - Parameter isUnnoticed: whether these rows, in place of the query's own, would leave the findings as they are.
    fileprivate func survivors(
        _ survivors: [Survivor],
        in store: FactStore,
        isUnnoticed: (_ query: Rule, [ResultRow]) -> Bool
    ) throws -> [Survivor] {
        // Only the rows are replaced, so that the mutants need not be prepared again.
        try store.read { source in
            let empty = try FactCatalogue.emptyTables(in: source)
            try bench.store.database.write { target in
                try target.execute(sql: FactCatalogue.tables.map { "DELETE FROM \($0.name)" }.joined(separator: ";"))
                for table in FactCatalogue.tables where !empty.contains(table.name) {
                    try FactStore.copy(table, from: source, to: target)
                }
            }
        }
        return survivors.filter { survivor in
            (try? survivor.mutant.rows(of: survivor.query, budget: .stock)).map { isUnnoticed(survivor.query, $0) }
                ?? true
        }
    }
}
