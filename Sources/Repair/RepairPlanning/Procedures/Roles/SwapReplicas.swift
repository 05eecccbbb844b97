import ClusterModel
import Diagnosis
import Examination
import Facts
import Rules
import Samples

/// Exchanges the replicas of two shards, so that neither shares the host of its master.
struct SwapReplicas: Procedure {
    static let name = "swap-replicas"
    static let stage = RepairStage.layout
    static let columns: [[String]] = [["master"]]

    func plan(_ finding: Finding, in examination: Examination) -> ProcedureResult {
        guard let master = examination.member(finding.row["master"]?.nodeName), let id = master.id else {
            return ProcedureResult()
        }
        let host = examination.host(of: master)
        let own = examination.liveReplicas(of: id).sorted { $0.name < $1.name }
        guard let near = own.first, !own.contains(where: { examination.host(of: $0) != host }) else {
            return ProcedureResult()
        }
        var best: (gain: Int, master: NodeSample, replica: NodeSample)?
        for other in examination.masters where other.name != master.name && examination.host(of: other) != host {
            guard let otherID = other.id else { continue }
            for replica in examination.liveReplicas(of: otherID) where examination.host(of: replica) != host {
                // Prefer a shard that has the same problem, since the swap repairs both.
                let gain = examination.host(of: replica) == examination.host(of: other) ? 1 : 0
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
