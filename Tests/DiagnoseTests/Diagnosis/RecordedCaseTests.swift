import Derivations
import Diagnosis
import Examination
import Facts
import Foundation
import RuleFormat
import TestSupport
import Testing

@testable import Deployment

@Suite struct RecordedCaseGoldenTests {
    @Test(
        "the facts of a real scan give the same findings and causes",
        arguments: Sweep.of(RecordedCase.names)
    )
    func findings(_ name: String) async throws {
        let recorded = try await RecordedCase.named(name)
        if ProcessInfo.processInfo.environment["RCDOCTOR_UPDATE_GOLDEN"] != nil { return try recorded.update() }
        #expect(recorded.findings == recorded.expected, "fixtures/cases/\(name).txt; make golden updates it")
    }

    @Test(
        "the rules and the model of the impact agree on outages",
        arguments: Sweep.of(RecordedCase.names)
    )
    func impact(_ name: String) async throws {
        let examination = try await RecordedCase.named(name).examination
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
