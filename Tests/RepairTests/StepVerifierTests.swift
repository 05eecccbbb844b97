import ClusterModel
import SampleCluster
import Testing

@testable import Gate
@testable import RepairExecution
@testable import RepairPlanning

@Suite struct StepVerifierTests {
    @Test func `an interruption ends the wait for a check, unless a FAILOVER would then be aborted`() async throws {
        let cluster = try SampleCluster()
        let replica = cluster[9004]
        let failover = Action([.text("FAILOVER"), .text("TO"), .text(replica.endpoint.host), .text("9004")])
        for (action, isInterruptible) in [(failover, false), (.promote, true)] {
            var step = RepairStep(
                request: .request(.failover),
                on: NodeName(cluster[9001].name),
                title: "",
                action: action
            )
            step.verification.checks = [Condition(NodeName(replica.name), kind: .isMaster)]
            try await SimulatedRepair.with(cluster, plan: RepairPlan(steps: [step])) { [step] repair in
                let verifier = StepVerifier(connections: repair.connections(for: try Examining(cluster).examination))
                let check = Task {
                    withUnsafeCurrentTask { $0?.cancel() }
                    return await verifier.failedCheck(of: step)
                }
                switch await check.value {
                case .interrupted: #expect(isInterruptible)
                case .timedOut: #expect(!isInterruptible)
                case let other: Issue.record("unexpected result: \(String(describing: other))")
                }
            }
        }
    }
}
