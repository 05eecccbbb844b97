import ClusterModel
import Deployment
import Diagnosis
import Examination
import Facts
import Rules

/// Attaches a replica to a master with slots if its current master is unknown, lost, or itself a replica.
struct ReattachReplica: Procedure {
    static let name = "follow-owner"
    static let stage = RepairStage.roles
    static let columns: [[String]] = [["node"], ["node", "upstream"]]

    func plan(_ finding: Finding, in examination: Examination) -> ProcedureResult {
        guard let node = examination.deployment.running(finding.row["node"]?.nodeName),
            node.view?.myself?.isReplica == true
        else {
            return ProcedureResult()
        }
        let owners = examination.deployment.mastersWithSlots
        // In a chain, use the upstream node's master; otherwise the master with the fewest replicas.
        let upstream = finding.row["upstream"]?.nodeName.flatMap { name in owners.first { $0.name == name } }
        let masterWithFewestReplicas = owners.min {
            replicas(of: $0, in: examination) < replicas(of: $1, in: examination)
        }
        guard let master = upstream ?? masterWithFewestReplicas else { return ProcedureResult() }
        let why = upstream == nil ? "which has the fewest replicas" : "the master at the top of the replication chain"
        return ProcedureResult(steps: Replicate(examination).steps(finding, node: node, master: master, why: why))
    }

    private func replicas(of master: Server, in examination: Examination) -> (Int, NodeName) {
        (master.id.map { examination.deployment.liveReplicas(of: $0).count } ?? 0, master.name)
    }
}
