import Diagnosis
import Examination
import Facts
import Foundation
import GRDB
import RuleFormat
import Rules
import TestSupport
import Testing

/// With less evidence a diagnosis becomes vaguer, never different.
///
/// These tests know no rule, except those that report an unresponsive node.
@Suite struct LessEvidenceTests {
    /// Only a sample of the reductions is tested, unless RCDOCTOR_TEST_SLOW=variants is set.
    private static let step = SlowRun.current == .variants ? 1 : 60

    @Test("without the tables of one collector, no error appears that the complete case contradicts")
    func withoutCollector() async throws {
        var count = 0
        for name in Sweep.of(RecordedCase.names) {
            let recorded = try await RecordedCase.named(name)
            for (collector, tables) in try Self.collectors(of: recorded.examination) {
                count += 1
                let isSampled = count.isMultiple(of: Self.step)
                guard try isSampled || Self.wasMisread(recorded, without: collector) else {
                    continue
                }
                let less = try await recorded.diagnosis { db in
                    for table in tables { try db.execute(sql: "DELETE FROM \(table)") }
                    try Self.forget(collector, in: db)
                }
                for finding in less.findings where Self.isContradicted(finding, by: recorded.examination.diagnosis) {
                    Issue.record("\(name) without \(collector.rawValue): \(finding.rule.id): \(finding.message)")
                }
                let links = Self.newLinks(in: less, whole: recorded.examination.diagnosis)
                #expect(links == [], "\(name) without \(collector.rawValue)")
            }
        }
        #expect(count >= Self.step)
    }

    @Test("without what one node has reported, no error appears that the complete case contradicts")
    func withoutNode() async throws {
        var count = 0
        for name in Sweep.of(RecordedCase.names) {
            let recorded = try await RecordedCase.named(name)
            let nodes = try recorded.examination.store.read {
                try String.fetchAll($0, sql: "SELECT node FROM node WHERE state = 'answered' ORDER BY node")
            }
            for node in nodes where nodes.count > 1 {
                count += 1
                guard count.isMultiple(of: Self.step) else { continue }
                let less = try await recorded.diagnosis { try Self.forget(node: node, in: $0) }
                for finding in less.findings where Self.isContradicted(finding, by: recorded.examination.diagnosis) {
                    Issue.record("\(name) without \(node): \(finding.rule.id): \(finding.message)")
                }
                #expect(Self.newLinks(in: less, whole: recorded.examination.diagnosis) == [], "\(name) without \(node)")
            }
        }
        #expect(count >= Self.step)
    }

    @Test("a late or missing reply of one node causes no error in a healthy case")
    func withoutReplies() async throws {
        let healthyCases = RecordedCase.names.filter { $0.hasPrefix("healthy-") }
        var count = 0
        for name in Sweep.of(healthyCases, sample: ["healthy-docker-sentinels"]) {
            let recorded = try await RecordedCase.named(name)
            let known = Set(recorded.examination.diagnosis.findings.filter { $0.severity >= .error }.map(\.id))
            let losses = try recorded.examination.store.read { db in
                try Self.liveNodes(in: db).flatMap { try MissingReplies.all(of: $0, in: db) }
            }
            for loss in losses {
                count += 1
                let less = try await recorded.diagnosis { try loss.apply(to: $0) }
                for finding in less.findings where finding.severity >= .error && !known.contains(finding.id) {
                    guard !loss.isReported(by: finding) else { continue }
                    Issue.record(
                        "\(name) without \(loss.batch) of \(loss.node): \(finding.rule.id): \(finding.message)"
                    )
                }
            }
        }
        #expect(count > 0)
    }

    /// Returns one responding node of each role, or all of them under `make variants`.
    private static func liveNodes(in db: Database) throws -> [String] {
        let sql = """
            SELECT min(node) FROM node WHERE state = 'answered' AND reply_ms IS NOT NULL
            GROUP BY \(SlowRun.current == .variants ? "node" : "role")
            """
        return try String.fetchAll(db, sql: sql)
    }

    /// Reductions that once gave a false error: shard ids without the version, and TLS without the Sentinels' view.
    private static func wasMisread(_ recorded: RecordedCase, without collector: CollectorName) throws -> Bool {
        let queries: [CollectorName: String] = [
            .info: """
            SELECT 1 FROM nodes_conf_member AS r
            JOIN nodes_conf_member AS m ON m.file = r.file AND m.id = r.master_id AND m.shard_id <> r.shard_id
            """,
            .sentinel: "SELECT 1 FROM broken_connection WHERE layer = 'tls'",
        ]
        guard let sql = queries[collector] else { return false }
        return try recorded.examination.store.read { try Bool.fetchOne($0, sql: sql) } ?? false
    }

    /// The node replied only to the first commands, so its role and its view of the cluster remain.
    private static func forget(node: String, in db: Database) throws {
        let kept: Set<CollectorName> = [.connect, .capture, .info, .clusterNodes]
        for table in FactCatalogue.collected where kept.isDisjoint(with: table.filledBy) {
            guard try db.columns(in: table.name).contains(where: { $0.name == "node" }) else { continue }
            try db.execute(sql: "DELETE FROM \(table.name) WHERE node = ?", arguments: [node])
        }
        for collector in CollectorName.allCases where !kept.contains(collector) {
            try db.execute(
                sql: "UPDATE collection SET status = 'timed_out' WHERE node = ? AND collector = ?",
                arguments: [node, collector.rawValue]
            )
        }
    }

    /// An observation may stand in for a cause that can no longer be proved, but not in a case without any error.
    private static func isContradicted(_ finding: Finding, by whole: Diagnosis) -> Bool {
        guard finding.severity >= .error else { return false }
        guard let same = whole.findings.first(where: { $0.id == finding.id }) else {
            let errors = whole.findings.filter { $0.severity >= .error }
            let isVaguer = !finding.rule.symptomOf.isEmpty || errors.contains { $0.nodes.first == finding.nodes.first }
            return finding.cause != nil || !isVaguer || errors.isEmpty
        }
        guard let cause = finding.cause, let known = same.cause else { return false }
        // It may name the known cause among others, and quote other figures.
        return !cause.components(separatedBy: ", or ").contains(known)
            && cause.filter(\.isLetter) != known.filter(\.isLetter)
    }

    /// The links between two findings of the complete case that it leaves unexplained, or only calls possible.
    private static func newLinks(in less: Diagnosis, whole: Diagnosis) -> [String] {
        less.findings.compactMap { finding in
            guard let same = whole.findings.first(where: { $0.id == finding.id }), same.causedBy == nil,
                let cause = whole.findings.first(where: { $0.id == finding.causedBy }),
                whole.rootCause(of: cause).id != same.id
            else { return nil }
            return "\(cause.rule.id) explains \(finding.rule.id)"
        }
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
