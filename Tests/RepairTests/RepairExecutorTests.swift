import ClusterModel
import Diagnosis
import Facts
import RuleFormat
import SampleCluster
import Synchronization
import TestSupport
import Testing

@testable import Gate
@testable import RepairExecution
@testable import RepairPlanning

@Suite struct RepairExecutorTests {
    /// A broken cluster, and the plan that the real procedure makes for it.
    enum Scenario: CaseIterable {
        case missingMasterauth, lostMaster, openSlot

        func make() throws -> (cluster: SampleCluster, plan: RepairPlan) {
            var cluster = try SampleCluster()
            switch self {
            case .missingMasterauth:
                cluster.members.removeAll { ![9001, 9004].contains($0.endpoint.port) }
                (cluster[9001].slots, cluster[9001].requirepass, cluster[9004].linkStatus) = (
                    "0-16383", "s3cr3t", "down"
                )
                return (cluster, RepairPlan(steps: try repairs(of: cluster)))
            case .lostMaster:
                cluster.members.removeAll { [9004, 9006].contains($0.endpoint.port) }
                (cluster[9002].answers, cluster[9002].failure) = (false, "fail")
                return (cluster, try LostNodes.plan(lost: [cluster[9002].name], in: Examining(cluster).examination))
            case .openSlot:
                cluster = try SampleCluster(replicas: false)
                (cluster[9001].keys, cluster[9001].openSlots) = (3, ["[7->-\(cluster[9002].id.text)]"])
                (cluster[9002].keys, cluster[9002].openSlots) = (2, ["[7-<-\(cluster[9001].id.text)]"])
                return (cluster, RepairPlan(steps: try repairs(of: cluster)))
            }
        }

        /// The steps for the findings that a scan would still report.
        func repairs(of cluster: SampleCluster) throws -> [RepairStep] {
            switch self {
            case .missingMasterauth: return try Examining(cluster).plan(AlignPasswords()).steps
            case .lostMaster: return []
            case .openSlot:
                let row: [(String, FactValue)] = [
                    ("node", .text(cluster[9001].name)), ("peer", .text(cluster[9002].name)), ("slots", .text("7")),
                ]
                return try Examining(cluster, row: row).plan(FinishMigration()).steps
            }
        }

        func expectRepaired(_ cluster: SampleCluster) {
            switch self {
            case .missingMasterauth:
                #expect(Set(cluster.members.flatMap { [$0.requirepass, $0.masterauth] }) == ["s3cr3t"])
            case .lostMaster:
                #expect(cluster[9005].slots == "5461-10922")
                #expect(cluster.members.filter(\.answers).allSatisfy { $0.forgotten == [cluster[9002].id] })
            case .openSlot:
                #expect(cluster[9002].slots == "7 5461-10922")
                #expect(cluster.members.map(\.keys) == [0, 5, 0])
            }
        }

        /// A recovery has no undo, so its slots must merely keep an owner.
        func expectUndone(_ cluster: SampleCluster) {
            switch self {
            case .missingMasterauth:
                #expect(cluster.members.flatMap { [$0.requirepass, $0.masterauth] } == ["s3cr3t", "", "", ""])
            case .lostMaster: #expect(cluster[9002].slots.isEmpty || cluster.members.allSatisfy(\.forgotten.isEmpty))
            case .openSlot:
                #expect(cluster[9001].slots == "0-5460")
                #expect(cluster.members.map(\.keys) == [5, 0, 0])
            }
        }
    }

    /// Fails each step in turn, checks that no later step has run, and passes the repair on.
    private func failEachStep(
        of scenario: Scenario,
        with fault: SimulatedServers.Fault,
        then body: (SimulatedRepair, _ number: Int) async throws -> Void
    ) async throws {
        let (cluster, plan) = try scenario.make()
        try #require(!plan.steps.isEmpty)
        // The reply is all that shows whether CONFIG REWRITE has worked.
        for (number, step) in zip(1..., plan.steps) where fault != .noEffect || !step.action.rewritesFile {
            try await SimulatedRepair.with(cluster, plan: plan) { repair throws in
                let outcome = try await repair.apply(fault: fault, at: number)
                #expect(!outcome.isComplete)
                #expect(outcome.passed == Array(1..<number))
                #expect(Array(outcome.failures.keys) == [number], "\(outcome.failures)")
                #expect(try repair.lastJournalledStep == number)
                #expect(Set(repair.servers.writes).isDisjoint(with: Array(plan.steps[number...]).lines))
                try await body(repair, number)
            }
        }
    }

    @Test(
        "after a failed step no later step runs, and resume reaches the goal once the fault is over",
        arguments: Scenario.allCases,
        [SimulatedServers.Fault.errorReply, .requestLost, .replyLost]
    )
    func resume(scenario: Scenario, fault: SimulatedServers.Fault) async throws {
        try await failEachStep(of: scenario, with: fault) { repair, number in
            #expect(repair.servers.writes.count == number, "no command is sent twice")
            repair.clearFault()
            let resumed = try await repair.resume(repairs: scenario.repairs)
            #expect(resumed.isComplete, "\(resumed.failures)")
            let saves = repair.plan.steps.filter(\.action.rewritesFile).lines
            #expect(Set(repair.servers.writes).isSuperset(of: saves))
            scenario.expectRepaired(repair.servers.cluster)
            #expect(try await repair.undo() == [])
            scenario.expectUndone(repair.servers.cluster)
        }
    }

    @Test(
        "undo after a failed step restores what was changed",
        arguments: Scenario.allCases,
        SimulatedServers.Fault.allCases
    )
    func undo(scenario: Scenario, fault: SimulatedServers.Fault) async throws {
        try await failEachStep(of: scenario, with: fault) { repair, _ throws in
            repair.clearFault()
            #expect(try await repair.undo() == [])
            scenario.expectUndone(repair.servers.cluster)
        }
    }

    @Test("a check stops waiting once its own node or another required node has exited", arguments: [9001, 9004])
    func exitedNode(port: Int) async throws {
        var cluster = try SampleCluster()
        cluster[9004].linkStatus = "down"
        let examination = try Examining(cluster).examination
        cluster[port].answers = false
        try await SimulatedRepair.with(cluster, plan: RepairPlan()) { repair in
            let start = repair.servers.clock.now
            let failure = await repair.connections(for: examination).conditions.failure(
                waitingFor: Condition("127.0.0.1:9004", kind: .linkUp),
                within: .seconds(90),
                needing: ["127.0.0.1:9001"]
            )
            #expect(failure?.description.contains("127.0.0.1:\(port) refuses connections now") == true)
            #expect(repair.servers.clock.now - start < .seconds(5))
        }
    }

    @Test("resume continues after a failover that succeeded late, without a second failover")
    func lateSuccess() async throws {
        let (cluster, plan) = try Scenario.lostMaster.make()
        try await SimulatedRepair.with(cluster, plan: plan) { repair throws in
            #expect(try await !repair.apply(fault: .noEffect).isComplete)
            repair.clearFault()
            repair.servers.state.withLock {
                ($0.cluster[9005].master, $0.cluster[9005].slots, $0.cluster[9002].slots) = (nil, "5461-10922", "")
            }
            #expect(try await repair.resume { _ in [] }.isComplete)
            #expect(repair.servers.writes.count { $0.contains("FAILOVER") } == 1)
        }
    }

    @Test("resume repeats a failover that had no effect")
    func repeatedFailover() async throws {
        let (cluster, plan) = try Scenario.lostMaster.make()
        try await SimulatedRepair.with(cluster, plan: plan) { repair throws in
            #expect(try await !repair.apply(fault: .noEffect).isComplete)
            repair.clearFault()
            #expect(try await repair.resume { _ in [] }.isComplete)
            Scenario.lostMaster.expectRepaired(repair.servers.cluster)
        }
    }

    @Test("a repair fails if its problem remains")
    func remainingProblem() async throws {
        var (cluster, plan) = try Scenario.openSlot.make()
        plan.steps[0].verification.resolutionTimeout = .seconds(0)
        try await SimulatedRepair.with(cluster, plan: plan) { repair throws in
            repair.findingRemains = true
            #expect(try await repair.apply().failures[1]?.contains("the problem remains") == true)
        }
    }

    @Test("a step that two findings share does not run after a failed step of either")
    func sharedStep() async throws {
        var (cluster, plan) = try Scenario.missingMasterauth.make()
        plan.steps[1].findings.append("other")
        try await SimulatedRepair.with(cluster, plan: plan) { repair throws in
            _ = try await repair.apply(fault: .errorReply)
            #expect(repair.servers.writes.count == 1)
        }
    }

    @Test("a repair that made the cluster worse can't be resumed")
    func harm() async throws {
        try await SimulatedRepair.with(
            SampleCluster(),
            plan: RepairPlan(steps: [step(.set("masterauth", .text("x")), on: 9004)])
        ) { repair throws in
            #expect(try await repair.apply().failures[1]?.contains("made the state of the cluster worse") == true)
            #expect(try !JournalState(repair.journal).isUnfinished)
        }
    }

    @Test(
        "the owner of slots is removed only if its successor has them and all earlier steps have passed",
        arguments: [(nil, true, false), (9003, true, false), (9002, false, false), (9002, true, true)]
            as [(Int?, Bool, Bool)]
    )
    func forget(successor: Int?, earlierStepPasses: Bool, isForgotten: Bool) async throws {
        let cluster = try SampleCluster(replicas: false)
        var (earlier, forget) = (step(.rewriteConfig, on: 9003), step(.forget(cluster[9002].id), on: 9001))
        earlier.findings = ["other"]
        earlier.guards = [Condition(earlier.node, kind: earlierStepPasses ? .isMaster : .linkUp)]
        forget.parameters.newSlotOwner = successor.map { NodeName(cluster[$0].name) }
        try await SimulatedRepair.with(cluster, plan: RepairPlan(steps: [earlier, forget])) { repair throws in
            let outcome = try await repair.apply()
            #expect(repair.servers.cluster[9001].forgotten.isEmpty != isForgotten)
            #expect(
                outcome.failures[2]?.contains("still owns slots 5461-10922") == (isForgotten ? nil : true),
                "\(outcome)"
            )
        }
    }

    @Test("a value that lost its bytes when it was read as UTF-8 is not sent")
    func undecodableValue() async throws {
        let value = String(decoding: [0x70, 0xE9], as: UTF8.self)
        let plan = RepairPlan(steps: [step(.set("masteruser", .text(value)), on: 9004)])
        try await SimulatedRepair.with(SampleCluster(), plan: plan) { repair throws in
            #expect(try await repair.apply().failures[1]?.contains("not valid UTF-8") == true)
            #expect(repair.servers.writes == [])
        }
    }

    @Test("after an idle timeout, the repair reconnects with the new password and sends each command once")
    func idleTimeout() async throws {
        var (cluster, plan) = try Scenario.missingMasterauth.make()
        for index in plan.steps.indices { plan.steps[index].verification.delay = .seconds(600) }
        try await SimulatedRepair.with(cluster, plan: plan) { repair throws in
            repair.servers.state.withLock { $0.idleTimeout = .seconds(300) }
            #expect(try await repair.apply().failures == [:])
            #expect(repair.servers.writes == plan.steps.lines)
        }
    }

    @Test(
        "a write pause is renewed while keys are saved, and the step fails if the pause ends",
        arguments: [
            (10, 3, false, nil), (30, 3, false, "reached its limit of 60 s"), (2, 11, false, "expired before"),
            (2, 1, true, "ended early"),
        ] as [(Int, Int, Bool, String?)]
    )
    func writePause(keys: Int, secondsPerKey: Int, ignoresPauses: Bool, failure: String?) async throws {
        var cluster = try SampleCluster()
        (cluster[9001].keys, cluster[9004].linkStatus) = (keys, "down")
        var failover = step(.failover(.force), on: 9004)
        failover.risk = .destructive
        try await SimulatedRepair.with(cluster, plan: RepairPlan(steps: [failover])) { repair throws in
            repair.servers.state.withLock {
                ($0.durations, $0.ignoresPauses) = (["DUMP": .seconds(secondsPerKey)], ignoresPauses)
            }
            let outcome = try await repair.apply()
            #expect(outcome.isComplete == (failure == nil), "\(outcome)")
            if let failure { #expect(outcome.failures[1]?.contains(failure) == true, "\(outcome)") }
            #expect(repair.servers.writes.contains("9004: CLUSTER FAILOVER FORCE") == (failure == nil))
            #expect(repair.servers.writes.last == "9001: CLIENT UNPAUSE")
        }
    }

    private func step(_ action: Action, on port: Int) -> RepairStep {
        RepairStep(
            origin: .rule(id: "a/b"),
            findings: ["finding"],
            title: "",
            node: "127.0.0.1:\(port)",
            action: action,
            risk: .safe
        )
    }
}
