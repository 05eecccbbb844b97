import ClusterModel
import Derivations
import Diagnosis
import Examination
import Facts
import Localization
import RuleFormat
import SampleCluster
import TestSupport
import Testing

@testable import Deployment
@testable import Gate
@testable import Nodes
@testable import RepairPlanning
@testable import Samples

@Suite struct RecoveryTests {
    /// Neither kind of node responds, but the peers mark the `silent` nodes as failed and still reach the `heard` ones.
    private func examination(silent: [Int], heard: [Int] = []) throws -> Examination {
        var cluster = try SampleCluster()
        for port in silent + heard { cluster[port].answers = false }
        for port in silent { cluster[port].failure = "fail?" }
        return try Examining(cluster).examination
    }

    @Test(
        "no shard is abandoned while peers reach a member that may hold it, with or without a majority",
        arguments: [[9002], [9001, 9002]]
    )
    func stillHeard(silent: [Int]) throws {
        let early = try examination(silent: silent, heard: [9005])
        #expect(RepairPlanner.plan(early).next?.command == nil)
        let refusal = #expect(throws: PlanningError.self) {
            try LostNodes.plan(lost: silent.map { "127.0.0.1:\($0)" }, in: early)
        }
        let risk: UnexaminedRisk = early.deployment.hasMajority ? .lastDataset : .partition
        #expect(refusal?.refusals as? [RecoveryObjection] == [.mayBeRunning(["127.0.0.1:9005"], risk: risk)])

        let command = try #require(RepairPlanner.plan(examination(silent: silent + [9005])).next?.command)
        #expect(command.contains("127.0.0.1:9002,127.0.0.1:9005 --apply"))
    }

    @Test(
        "promoting a replica may lose data if its master has restarted under a new node ID with more keys",
        arguments: [(86, Risk.destructive), (216, .disruptive)]
    )
    func restartedWithNewID(replicaKeys: Int, risk: Risk) throws {
        var cluster = try SampleCluster()
        (cluster[9001].answers, cluster[9001].failure) = (false, "fail")
        (cluster[9004].keys, cluster[9004].linkStatus) = (replicaKeys, "down")
        var restarted = try SampleCluster.member(9007, slots: "3300")
        restarted.keys = 216
        restarted.forgotten = .init(cluster.members.map(\.id))
        for port in 9001...9006 { cluster[port].forgotten = [restarted.id] }
        cluster.members.append(restarted)
        let plan = try LostNodes.plan(lost: ["127.0.0.1:9001"], in: Examining(cluster).examination)
        #expect(plan.steps.first { $0.action == .failover(.force) }?.risk == risk)
    }

    @Test("a link that is still connecting does not prove that a node is reachable", arguments: [false, true])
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
        let examination = try Examining(cluster).with(sample)
        #expect(
            (Member.all(in: examination.deployment).first { $0.name.text == cluster[9002].name }?.signOfLife != nil)
                == isMade
        )
    }

    /// Three hosts, each with a master and the replica of another; the nodes in `states` don't respond.
    private func hosts(_ states: [Int: NodeState]) throws -> Examination {
        var cluster = try SampleCluster()
        for (port, host) in [9001: 1, 9002: 2, 9003: 3, 9004: 2, 9005: 3, 9006: 1] {
            cluster[port].endpoint = Endpoint(host: "10.0.0.\(host)", port: port)
        }
        for port in states.keys { (cluster[port].answers, cluster[port].failure) = (false, "fail?") }
        return try Examining(cluster, states: states).examination
    }

    @Test("members that don't respond are classified once, in the order of their hosts")
    func classification() throws {
        let absent = try hosts([9001: .refused, 9002: .timedOut, 9006: .unresponsive, 9005: .wrongPassword])
            .deployment.scan.absentMembers
        #expect(absent.map(\.node) == ["10.0.0.1:9001", "10.0.0.1:9006", "10.0.0.2:9002"])
        #expect(absent.map(\.reason) == [.stopped, .hung, .hostUnreachable])
    }

    @Test("a stopped master beside a lost host is not a partition: --ssh comes first, and no takeover is planned")
    func stoppedAndUnreachable() throws {
        let examination = try hosts([9001: .refused, 9002: .timedOut, 9004: .timedOut])
        let plan = RepairPlanner.plan(examination)
        #expect(!examination.deployment.mayBePartitioned)
        #expect(plan.steps.isEmpty)
        #expect(plan.next?.command == "rcdoctor fix 127.0.0.1:9001 --apply --ssh")
    }

    @Test("no failover is planned while a voter that it needs does not reply to the replica's pings")
    func blockedVoter() throws {
        var cluster = try SampleCluster()
        (cluster[9002].answers, cluster[9002].failure) = (false, "fail")
        var sample = LiveSample(nodes: cluster.samples)
        var lines = cluster.nodes(seenBy: cluster[9005]).split(separator: "\n").map { $0.split(separator: " ") }
        lines[0][4] = "1000"
        sample.nodes[4].nodes = ClusterNodes.parse(lines.map { $0.joined(separator: " ") }.joined(separator: "\n"))
        sample.nodes[4].clockMilliseconds = 9000
        let examination = try Examining(cluster).with(sample)
        let expected = RecoveryObjection.blockedVoters(
            ["127.0.0.1:9001"],
            replica: "127.0.0.1:9005",
            master: "127.0.0.1:9002"
        )
        #expect(RepairPlanner.plan(examination).next?.text.hasPrefix(expected.text(in: .english)) == true)
        let refusal = #expect(throws: PlanningError.self) {
            try LostNodes.plan(lost: [cluster[9002].name], in: examination)
        }
        #expect(refusal?.refusals as? [RecoveryObjection] == [expected])
    }

    @Test("a member that has lost its address is looked for at the cluster's ports on the cluster's hosts")
    func lostAddress() throws {
        var cluster = try SampleCluster()
        for index in 0..<6 {
            cluster.members[index].endpoint = Endpoint(host: "10.0.0.\(index % 3 + 1)", port: 7000 + index / 3)
        }
        let candidates = LostNodeLocator().candidates(near: cluster.samples.dropLast())
        #expect(Set(candidates) == Set(cluster.members.map(\.endpoint)))
    }

    @Test("with a majority, a member of another shard that is unresponsive does not hold up the failover")
    func otherShard() throws {
        let plan = try LostNodes.plan(lost: ["127.0.0.1:9002"], in: examination(silent: [9002], heard: [9006]))
        #expect(plan.steps.lines.first == "9005: CLUSTER FAILOVER FORCE")
    }
}
