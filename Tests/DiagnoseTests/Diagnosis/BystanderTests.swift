import ClusterModel
import Diagnosis
import Examination
import Facts
import GRDB
import RuleFormat
import TestSupport
import Testing

/// Facts that have no part in a fault change no root cause, and add no error.
///
/// These tests know no rule. `make variants` adds every bystander to every node.
@Suite struct BystanderTests {
    private static let names = Sweep.of(
        RecordedCase.names,
        sample: [
            "clients-slow-commands", "healthy-docker-sentinels", "kubernetes-secret-changed", "memory-oom-noeviction",
            "replication-full-sync-loop", "replication-replication-link-down", "topology-orphaned-master",
        ]
    )

    @Test("harmless bystanders change no root cause and add no error", arguments: names)
    func harmless(_ name: String) async throws { try await check(name, beside: Bystander.harmless) }

    @Test("old events change no root cause and add no error", arguments: names)
    func oldEvents(_ name: String) async throws { try await check(name, beside: Bystander.oldEvents) }

    private func check(_ name: String, beside bystanders: [Bystander]) async throws {
        let recorded = try await RecordedCase.named(name)
        let before = recorded.examination.diagnosis
        let nodes = try recorded.examination.store.read {
            try String.fetchAll($0, sql: "SELECT node FROM node WHERE state = 'answered' AND reply_ms IS NOT NULL")
        }
        // A bystander matters most on the nodes of the fault, so those get all of them.
        let affected = Set(before.findings.filter { $0.severity >= .warning }.flatMap(\.nodes).map(\.text))
        var random = SeededGenerator(name.utf8.reduce(0) { $0 &* 31 &+ UInt64($1) })
        let placed = nodes.flatMap { node in
            bystanders.filter { _ in
                affected.contains(node) || SlowRun.current == .variants || Bool.random(using: &random)
            }.map { (bystander: $0, node: node) }
        }
        let after = try await recorded.diagnosis { db in
            for (bystander, node) in placed { try bystander.add(to: node, in: db) }
        }

        let rootCauses = Self.rootCauses(in: before)
        for (id, root) in Self.rootCauses(in: after) {
            guard let earlier = rootCauses[id] else { continue }
            #expect(root == earlier, "\(name): the root cause of \(id)")
        }
        #expect(Self.errors(in: after).subtracting(Self.errors(in: before)) == [], "\(name)")
        if let first = before.problems.first, first.severity >= .error {
            #expect(after.problems.first?.rule.id == first.rule.id, "\(name)")
        }
    }

    /// The rule of each finding's root cause, by the finding.
    private static func rootCauses(in diagnosis: Diagnosis) -> [String: String] {
        Dictionary(uniqueKeysWithValues: diagnosis.findings.map { (label($0), diagnosis.rootCause(of: $0).rule.id) })
    }

    private static func errors(in diagnosis: Diagnosis) -> Set<String> {
        Set(diagnosis.findings.filter { $0.severity >= .error }.map(label))
    }

    private static func label(_ finding: Finding) -> String { "\(finding.rule.id) \(finding.id)" }
}
