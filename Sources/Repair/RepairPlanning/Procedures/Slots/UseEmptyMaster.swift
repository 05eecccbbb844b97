import Deployment
import Diagnosis
import Examination
import Facts
import Rules

/// Puts a master without slots to use: as replica of a master that has none, else with a share of the slots.
struct UseEmptyMaster: Procedure {
    static let name = "use-empty-master"
    static let stage = RepairStage.layout
    static let columns: [[String]] = [["neediest", "node"]]

    func plan(_ finding: Finding, in examination: Examination) -> ProcedureResult {
        let deployment = examination.deployment
        guard let node = deployment.running(finding.row["node"]?.nodeName) else { return ProcedureResult() }
        let owners = deployment.mastersWithSlots
        let isEmpty = node.isEmpty
        func hasReplica(_ master: Server) -> Bool {
            master.id.map { !deployment.liveReplicas(of: $0).isEmpty } ?? false
        }
        let replicatedCount = owners.count(where: hasReplica)
        // Where no shard has a replica, that is intentional, and the new node was meant as a master.
        let lacksReplica = replicatedCount > 0 && replicatedCount < owners.count
        if isEmpty, lacksReplica, !hasReplica(node), let row = finding.row["neediest"]?.nodeName,
            let master = deployment.running(row)
        {
            return ProcedureResult(
                steps: Replicate(examination).steps(finding, node: node, master: master, why: "which has no replica")
            )
        }
        return RebalanceSlots().plan(finding, in: examination)
    }
}
