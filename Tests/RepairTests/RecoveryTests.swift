import ClusterModel
import Diagnosis
import Examination
import Facts
import SampleCluster
import Testing

@testable import Nodes
@testable import RepairPlanning

@Suite struct RecoveryTests {
    /// The others have given up on the `silent` nodes, and still hear from the `heard` ones; neither kind answers.
    private func examination(silent: [Int], heard: [Int] = []) throws -> Examination {
        var cluster = try SampleCluster()
        for port in silent + heard { cluster[port].answers = false }
        for port in silent { cluster[port].failure = "fail?" }
        return try Examining(cluster).examination
    }

    @Test(
        "no shard is given up while a member that may hold it is still heard, with or without a majority",
        arguments: [[9002], [9001, 9002]]
    )
    func stillHeard(silent: [Int]) throws {
        let early = try examination(silent: silent, heard: [9005])
        #expect(Recovery.nextStep(early) == nil)
        let refusal = #expect(throws: Recovery.PlanningError.self) {
            try Recovery.plan(gone: silent.map { "127.0.0.1:\($0)" }, in: early)
        }
        #expect(refusal?.description.hasPrefix("127.0.0.1:9005 is not known to be gone") == true)

        let command = try #require(Recovery.nextStep(examination(silent: silent + [9005]))).command
        #expect(command.contains("127.0.0.1:9002,127.0.0.1:9005 --apply"))
    }

    @Test("a node is not heard over a link that is only being tried", arguments: [false, true])
    func triedLink(isMade: Bool) throws {
        var cluster = try SampleCluster()
        cluster[9002].answers = false
        var sample = LiveSample(nodes: cluster.samples)
        for index in sample.nodes.indices where sample.nodes[index].state == .answered {
            var details = DetailFacts()
            details.sentQueries = [.busLinks]
            let observer = sample.nodes[index].name
            details.busLinks = [
                BusLinkFact(observer: observer, peerID: cluster[9002].id.text, direction: "to", made: isMade)
            ]
            sample.nodes[index].details = details
        }
        let next = Recovery.nextStep(try Examining(cluster).with(sample))
        #expect((next?.command.contains("--gone 127.0.0.1:9002 ") == true) == !isMade)
    }

    @Test("with a majority, a member of another shard that gives no answers does not hold up the failover")
    func otherShard() throws {
        let plan = try Recovery.plan(gone: ["127.0.0.1:9002"], in: examination(silent: [9002], heard: [9006]))
        #expect(plan.steps.lines.first == "9005: CLUSTER FAILOVER FORCE")
    }
}
