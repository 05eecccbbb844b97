import ClusterModel
import Examination
import Facts
import RuleFormat
import SampleCluster
import TestSupport
import Testing

@testable import Gate
@testable import Nodes
@testable import RepairPlanning
@testable import Samples

@Suite struct AlignPasswordsTests {
    /// Masters with a password, replicas with nothing: the usual fault.
    private func broken() throws -> SampleCluster {
        var cluster = try SampleCluster()
        for port in 9001...9003 { cluster[port].requirepass = "first" }
        for port in 9004...9006 { cluster[port].linkStatus = "down" }
        return cluster
    }

    @Test("masterauth on every node first, then requirepass where it is missing, then the files")
    func order() throws {
        let result = try Examining(broken()).plan(AlignPasswords())
        let all = 9001...9006
        #expect(
            result.steps.lines == all.map { "\($0): CONFIG SET masterauth <masterauth>" }
                + (9004...9006).map { "\($0): CONFIG SET requirepass <requirepass>" }
                + all.map { "\($0): CONFIG REWRITE" }
        )
        #expect(result.advice.isEmpty)
        #expect(
            result.steps.map(\.risk) == Array(repeating: .safe, count: 6) + Array(repeating: .disruptive, count: 3)
                + Array(repeating: .safe, count: 6)
        )
    }

    @Test("each step is guarded by the old value, checked by the new one, and knows its rollback")
    func guarded() throws {
        let steps = try Examining(broken()).plan(AlignPasswords()).steps
        let word = CommandWord.secret(node: "127.0.0.1:9001", name: "requirepass", shown: "masterauth")
        #expect(steps[0].guards == [Condition("127.0.0.1:9001", kind: .config(name: "masterauth", oneOf: [.text("")]))])
        #expect(
            steps[0].verification.checks == [
                Condition("127.0.0.1:9001", kind: .config(name: "masterauth", oneOf: [word]))
            ]
        )
        #expect(steps[0].undo?.action.argv.shown == "CONFIG SET masterauth \"\"" && steps[0].undo?.runsLast == false)
        #expect(
            steps[3].verification.checks.last == Condition("127.0.0.1:9004", kind: .linkUp)
                && steps[3].verification.timeout == .seconds(60)
        )
        #expect(steps[6].undo?.action.argv.shown == "CONFIG SET requirepass \"\"" && steps[6].impact.warning != nil)
        #expect(steps[9].undo?.action.argv.shown == "CONFIG REWRITE" && steps[9].undo?.runsLast == true)
    }

    @Test("a password that is replaced is named in the rollback, never written")
    func oldPassword() throws {
        var cluster = try broken()
        cluster[9004].masterauth = "wrong"
        let step = try #require(Examining(cluster).plan(AlignPasswords()).steps.first { $0.node == "127.0.0.1:9004" })
        #expect(step.undo?.action.argv.shown == "CONFIG SET masterauth <old masterauth>")
        #expect(step.guards.first?.description == "127.0.0.1:9004 has masterauth set to <old masterauth>")
    }

    @Test("nothing is done if all nodes have the same password")
    func nothing() throws {
        var cluster = try SampleCluster()
        for port in 9001...9006 {
            cluster[port].requirepass = "first"
            cluster[port].masterauth = "first"
        }
        let result = try Examining(cluster).plan(AlignPasswords())
        #expect(result.steps.isEmpty && result.advice.isEmpty)
    }

    @Test("a node without a config file needs a manual step to persist the change")
    func noConfigFile() throws {
        var cluster = try broken()
        cluster[9005].configFile = ""
        let fix = RuleFix.procedure(name: "align-passwords", title: "t", risk: .disruptive)
        let result = RepairPlanner.plan(try Examining(cluster, fixes: [fix]).examination)
        #expect(
            !result.steps.lines.contains("9005: CONFIG REWRITE") && result.steps.lines.contains("9004: CONFIG REWRITE")
        )
        #expect(
            result.advice.count == 1 && result.advice[0].text.hasPrefix("127.0.0.1:9005 runs without a config file")
        )
    }

    @Test(
        "the password given for all nodes is chosen, even if few have it; otherwise the operator decides"
    )
    func several() throws {
        var cluster = try broken()
        cluster[9003].requirepass = "second"
        let made = try Examining(cluster)
        let unasked = made.plan(AlignPasswords())
        #expect(!unasked.steps.lines.contains { $0.contains("requirepass") || $0.contains("ACL") })
        #expect(unasked.advice.first?.hasPrefix("The nodes have 2 different passwords") == true)
        var sample = made.examination.sample
        sample.givenPassword = Secret("second")
        let steps = try #require(AlignPasswords().plan(made.finding, in: made.with(sample)).options.first).steps
        #expect(steps.lines.contains("9001: CONFIG SET requirepass <requirepass>"))
        #expect(!steps.lines.contains("9003: CONFIG SET requirepass <requirepass>"))
        // The nodes accept both passwords meanwhile. Undoing that step would lock out all clients.
        #expect(steps.lines[0] == "9001: ACL SETUSER default ><requirepass>" && steps[0].undo == nil)
        let holders = steps.flatMap(\.command).compactMap { word -> String? in
            if case .secret(let holder, "requirepass", _) = word { holder.text } else { nil }
        }
        #expect(Set(holders) == ["127.0.0.1:9003"])
    }

    @Test("without a majority, replicas get their master's password, and the operator decides the rest")
    func noMajority() throws {
        var cluster = try broken()
        cluster[9002].requirepass = "second"
        cluster[9003].requirepass = ""
        let split = try Examining(cluster).plan(AlignPasswords())
        #expect(Set(split.steps.map(\.node)).isDisjoint(with: (9001...9003).map { "127.0.0.1:\($0)" }))
        #expect(split.options.isEmpty && split.advice.count == 1)
        var one = try SampleCluster()
        one[9001].requirepass = "first"
        let lone = try Examining(one).plan(AlignPasswords())
        #expect(lone.steps.isEmpty && lone.advice.first?.contains("on 127.0.0.1:9001, but not") == true)
    }

    @Test(
        "a node that rejects our credentials needs a manual repair",
        arguments: [NodeState.noPassword, .wrongPassword]
    )
    func closed(state: NodeState) throws {
        let made = try Examining(broken())
        var sample = made.examination.sample
        sample.nodes[4] = NodeSample(endpoint: sample.nodes[4].endpoint, seed: false, state: state)
        let result = AlignPasswords().plan(made.finding, in: made.with(sample))
        #expect(!result.steps.contains { $0.node == "127.0.0.1:9005" } && !result.steps.isEmpty)
        #expect(result.advice.count == 1 && result.advice[0].contains("127.0.0.1:9005. Supply it with --node-password"))
    }
}
