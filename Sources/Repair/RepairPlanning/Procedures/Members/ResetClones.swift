import ClusterModel
import Deployment
import Diagnosis
import Examination
import Gate
import RuleFormat

/// Gives new IDs to servers that were all started from one copy of nodes.conf, so that they can form a cluster.
///
/// It acts only if none of them has keys, and no other member is known to be running.
struct ResetClones: Procedure {
    static let name = "reset-clones"
    static let stage = RepairStage.members
    static let columns: [[String]] = [[]]

    func plan(_ finding: Finding, in examination: Examination) -> ProcedureResult {
        let servers = (examination.deployment.queried + examination.deployment.scan.clones).sorted {
            $0.endpoint < $1.endpoint
        }
        let areUnused = servers.allSatisfy {
            $0.isSeed && $0.isExamined && $0.isEmpty
                && $0.isClusterMaster
        }
        guard areUnused, servers.count > 1, Set(servers.map(\.id)).count == 1 else { return ProcedureResult() }
        return ProcedureResult(
            steps: servers.map { server in
                var step = RepairStep(
                    finding,
                    on: server.name,
                    title: "generate a new node ID, and discard the slots and members of the copied nodes.conf",
                    action: .reset(isHard: true),
                    risk: .disruptive
                )
                step.guards = servers.map { Condition($0.name, kind: .noKeys) }
                return step
            }
        )
    }
}
