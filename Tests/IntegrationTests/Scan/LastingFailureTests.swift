import ClusterModel
import Diagnosis
import Examination
import Nodes
import RuleFormat
import RuleLoading
import SampleCluster
import Synchronization
import TestSupport
import Testing

@Suite(.scheduled) struct LastingFailureTests {
    /// Scans for stopped replicas, and returns whether the scan waited for a second one.
    private func checksAgain(_ cluster: TestCluster, memory: ScanMemory? = nil) async throws -> Bool {
        let rule = "topology/replica-node-down"
        let examiner = Examiner(rules: RuleBook().rules.filter { $0.id == rule }, toolVersion: "test")
        var sources = Sources(seeds: [cluster[0].endpoint], access: ClusterAccess(timeout: BusyHost.timeout))
        sources.examinesHost = false
        sources.memory = memory
        let notes = Mutex<[String]>([])
        let examination = try await examiner.examine(sources) { note in notes.withLock { $0.append(note) } }
        #expect(examination.diagnosis.findings.map(\.rule.id) == [rule])
        return notes.withLock { $0.contains { $0.hasPrefix("checking again") } }
    }

    @Test("if the seed stops before the second pass, other nodes are examined, and its failure is confirmed as well")
    func seedStops() async throws {
        try await TestCluster.with(nodeTimeout: 2_000) { cluster in
            let replicas = try cluster.replicas()
            let seed = replicas[0]
            let master = cluster[0].endpoint
            var sources = Sources(seeds: [seed.endpoint], access: ClusterAccess(timeout: BusyHost.timeout))
            sources.examinesHost = false
            sources.history.fallback = .lastScan(neighbors: { _ in [master] }, keepsTargets: false) { _, _ in }
            var rule = SampleRule.rule("test/refused", sql: "SELECT node FROM node WHERE state = 'refused'")
            rule.confirmMilliseconds = 100
            replicas[1].kill()

            // A slow first pass includes its own second sample, and announces no other pass.
            let hasStoppedSeed = Atomic(false)
            try await wait(for: "a scan that checks again") {
                let examination = try await Examiner(rules: [rule], toolVersion: "test").examine(sources) { note in
                    guard note.hasPrefix("checking again") else { return }
                    if !hasStoppedSeed.exchange(true, ordering: .relaxed) { seed.kill() }
                }
                guard hasStoppedSeed.load(ordering: .relaxed) else { return false }
                let stoppedNodes = Set([seed, replicas[1]].map { NodeName($0.endpoint) })
                #expect(Set(examination.diagnosis.findings.flatMap(\.nodes)) == stoppedNodes)
                #expect(examination.targets == [master.description])
                return true
            }
        }
    }

    @Test("a node that has long been down needs no second scan, except just after a change to the cluster")
    func stoppedReplica() async throws {
        try await TestCluster.with(nodeTimeout: 2_000) { cluster in
            try #require(try cluster.replicas().last).kill()
            let memory = ScanMemory()
            try await wait(for: "the failure to count as lasting") { try await !checksAgain(cluster) }
            try await wait(for: "a scan that notices a change") {
                try cluster[0].execute("CONFIG", "SET", "timeout", "0")
                return try await checksAgain(cluster, memory: memory)
            }
            try await wait(for: "the change to be over") { try await !checksAgain(cluster, memory: memory) }
        }
    }
}
