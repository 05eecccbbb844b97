import ClusterModel
import Diagnosis
import Facts
import Nodes
import RuleFormat
import Rules
import SampleCluster
import Samples
import Testing

@testable import Examination

@Suite struct ScanMemoryTests {
    private let memory = ScanMemory()
    private let start = ContinuousClock.now

    private func outcome(
        _ id: String = "a/cause",
        slots: String = "1",
        isLasting: Bool = false,
        reading table: String = "node"
    ) -> RuleOutcome {
        var rule = SampleRule.rule(id, explains: id == "a/cause" ? ["b/effect"] : [])
        rule.confirmMilliseconds = 2000
        rule.subjects.append(RuleSubject("slots", kind: .slots))
        rule.tableUsage = TableUsage(needed: [], rowSources: [], tables: [table])
        let values: [FactValue] = [.text("h:1"), .text(slots), .integer(isLasting ? 1 : 0)]
        return RuleOutcome(
            rule: rule,
            status: .fired([ResultRow(columns: ["node", "slots", "lasting"], values: values)])
        )
    }

    /// Scans at the given second, and returns the seconds at which the findings have to be checked again.
    @discardableResult
    private func scan(
        at second: Double,
        finding outcomes: RuleOutcome...,
        port: Int = 1,
        runID: String = "a",
        settling: Settling = .awaited
    ) throws -> [Double] {
        let time = start + .seconds(second)
        var node = NodeSample(endpoint: Endpoint(host: "h", port: port), seed: true, state: .answered)
        node.info = InfoText("run_id:\(runID)")
        memory.observe(LiveSample(nodes: [node]), at: time)
        let diagnosis = try Diagnosis(outcomes: outcomes, store: FactStore())
        let rechecks = memory.knowledge.rechecks(for: diagnosis, observedIn: time...time, settling: settling)
        memory.remember(diagnosis)
        return rechecks.map { ($0.time - start) / .seconds(1) }
    }

    @Test("a finding is checked again unless a scan of the last half minute has reported it")
    func lifetime() throws {
        #expect(try scan(at: 0, finding: outcome()) == [2])
        #expect(try scan(at: 20, finding: outcome()) == [])
        #expect(try scan(at: 60, finding: outcome()) == [62])
    }

    @Test("a finding that has been absent in between is new")
    func gap() throws {
        try scan(at: 0, finding: outcome())
        try scan(at: 3)
        #expect(try scan(at: 4, finding: outcome()) == [6])
    }

    @Test("the same finding on other slots or in another cluster is new")
    func otherSubject() throws {
        try scan(at: 0, finding: outcome())
        #expect(try scan(at: 3, finding: outcome(slots: "2")) == [5])
        #expect(try scan(at: 6, finding: outcome(slots: "2"), port: 2, settling: .skipped) == [8])
    }

    @Test("a lasting finding confirms its consequence, but only as long as it explains the consequence")
    func lasting() throws {
        #expect(try scan(at: 0, finding: outcome(isLasting: true), outcome("b/effect")) == [])
        #expect(try scan(at: 3, finding: outcome("b/effect")) == [5])
    }

    @Test("a finding about current activity is always measured again", arguments: ["rate", "counter", "past_failure"])
    func activity(table: String) throws {
        try scan(at: 0, finding: outcome(reading: table))
        #expect(try scan(at: 3, finding: outcome(reading: table)) == [5])
    }

    @Test("after a change, known findings get one delay in total", arguments: [false, true])
    func change(isLasting: Bool) throws {
        let known = outcome(isLasting: isLasting)
        try scan(at: 0, finding: known)
        memory.recordChange()
        #expect(try scan(at: 3, finding: known, settling: .skipped) == [])
        #expect(try scan(at: 4, finding: known) == [5])
        #expect(try scan(at: 5, finding: known) == [])
    }

    @Test("a restart is a change")
    func restart() throws {
        try scan(at: 0, finding: outcome())
        #expect(try scan(at: 3, finding: outcome(), runID: "b") == [5])
    }

    @Test("a scan between safe steps still confirms new findings")
    func newFinding() throws {
        try scan(at: 0)
        memory.recordChange()
        #expect(try scan(at: 3, finding: outcome(), settling: .skipped) == [5])
    }
}
