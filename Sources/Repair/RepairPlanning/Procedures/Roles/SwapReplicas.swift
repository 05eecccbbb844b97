import Deployment
import Diagnosis
import Examination
import Facts
import Rules

/// Exchanges the replicas of two shards, so that neither shares the host of its master.
struct SwapReplicas: Procedure {
    static let name = "swap-replicas"
    static let stage = RepairStage.layout
    static let columns: [[String]] = [["master"]]

    func plan(_ finding: Finding, in examination: Examination) -> ProcedureResult {
        let deployment = examination.deployment
        guard let master = deployment.running(finding.row["master"]?.nodeName), let id = master.id else {
            return ProcedureResult()
        }
        let host = deployment.host(of: master)
        let own = deployment.liveReplicas(of: id).sorted { $0.name < $1.name }
        guard let near = own.first, !own.contains(where: { deployment.host(of: $0) != host }) else {
            return ProcedureResult()
        }
        var best: (gain: Int, master: Server, replica: Server)?
        for other in deployment.masters where other.name != master.name && deployment.host(of: other) != host {
            guard let otherID = other.id else { continue }
            for replica in deployment.liveReplicas(of: otherID) where deployment.host(of: replica) != host {
                // Prefer a shard that has the same problem, since the swap repairs both.
                let gain = deployment.host(of: replica) == deployment.host(of: other) ? 1 : 0
                if best.map({ gain > $0.gain }) ?? true { best = (gain, other, replica) }
            }
        }
        guard let best else { return ProcedureResult() }
        let replicate = Replicate(examination)
        let why = "which shares host '\(host)' with all its replicas"
        return ProcedureResult(
            steps: replicate.steps(finding, node: best.replica, master: master, why: why)
                + replicate.steps(
                    finding,
                    node: near,
                    master: best.master,
                    why: "to replace the replica that was reassigned"
                )
        )
    }
}
