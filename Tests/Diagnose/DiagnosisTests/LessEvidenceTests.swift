import Diagnosis
import Examination
import Facts
import Foundation
import GRDB
import RuleFormat
import Rules
import Testing

/// With less evidence a diagnosis becomes vaguer, never different.
///
/// These tests know no rule.
@Suite struct LessEvidenceTests {
    /// Of the ways to reduce the cases, every so many is tried; RCDOCTOR_TEST_EVIDENCE_STEP=1 tries all.
    private static let step =
        ProcessInfo.processInfo.environment["RCDOCTOR_TEST_EVIDENCE_STEP"].flatMap { Int($0) } ?? 60

    @Test("without the tables of one collector, no error appears that the whole case contradicts")
    func withoutCollector() async throws {
        var count = 0
        for name in RecordedCase.names {
            let recorded = try await #require(RecordedCase.all[name]).value
            for (collector, tables) in try Self.collectors(of: recorded.examination) {
                count += 1
                guard count.isMultiple(of: Self.step) else { continue }
                let less = try await recorded.diagnosis { db in
                    for table in tables { try db.execute(sql: "DELETE FROM \(table)") }
                    try Self.forget(collector, in: db)
                }
                for finding in less.findings where Self.isContradicted(finding, by: recorded.examination.diagnosis) {
                    Issue.record("\(name) without \(collector.rawValue): \(finding.rule.id): \(finding.message)")
                }
            }
        }
        #expect(count > RecordedCase.names.count)
    }

    /// An observation may stand in for a cause that can no longer be proved, but not in a case without any error.
    private static func isContradicted(_ finding: Finding, by whole: Diagnosis) -> Bool {
        guard finding.severity >= .error else { return false }
        guard let same = whole.findings.first(where: { $0.id == finding.id }) else {
            let isObservation = finding.cause == nil && !finding.rule.symptomOf.isEmpty
            return !isObservation || whole.findings.allSatisfy { $0.severity < .error }
        }
        // A cause that is the same has the same code, whatever figures its words quote.
        return finding.cause != nil && same.cause != nil
            && finding.cause?.filter(\.isLetter) != same.cause?.filter(\.isLetter)
    }

    /// The collectors that have succeeded, each with the tables that it has filled and no other could have.
    private static func collectors(of examination: Examination) throws -> [(CollectorName, [String])] {
        let used = Set(examination.diagnosis.collection.filter { $0.status == .ok }.map(\.collector))
        let empty = try examination.store.read(FactCatalogue.emptyTables)
        // Without these there is no scan and no capture.
        return CollectorName.allCases.filter { used.contains($0) && ![.connect, .capture].contains($0) }.compactMap {
            name in
            let tables = FactCatalogue.collected.filter {
                used.intersection($0.filledBy) == [name] && !empty.contains($0.name)
            }
            return tables.isEmpty ? nil : (name, tables.map(\.name))
        }
    }

    /// Columns of `node` that a collector fills.
    private static let columns: [CollectorName: [String]] = [
        .info: ["flavour", "version", "version_num", "rdb_version", "keys", "uptime_seconds", "config_file"],
        .config: ["node_timeout_ms"], .clusterNodes: ["slots_owned", "bus_port"],
    ]

    private static func forget(_ collector: CollectorName, in db: Database) throws {
        try db.execute(
            sql: "UPDATE collection SET status = 'timed_out' WHERE collector = ?",
            arguments: [collector.rawValue]
        )
        for column in columns[collector] ?? [] { try db.execute(sql: "UPDATE node SET \(column) = NULL") }
    }
}
