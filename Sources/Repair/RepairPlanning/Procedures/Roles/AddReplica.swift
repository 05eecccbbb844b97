import ClusterModel
import Deployment
import Diagnosis
import Examination
import Facts
import Gate
import Hosts
import Localization
import RuleFormat
import Rules

/// Gives a master a replica from a shard that can spare one.
struct AddReplica: Procedure {
    static let name = "add-replica"
    static let stage = RepairStage.layout
    static let columns: [[String]] = [["master"]]

    func plan(_ finding: Finding, in examination: Examination) -> ProcedureResult {
        guard let master = examination.deployment.running(finding.row["master"]?.nodeName), let masterID = master.id,
            master.isClusterMaster
        else { return ProcedureResult() }
        let own = examination.deployment.liveReplicas(of: masterID).count
        let empty = examination.idleMasters
        // In Valkey, the other nodes re-add a replica that was reset, as a master without slots.
        if let former = empty.first(where: { $0.sharesReplicationID(with: master) }) {
            return ProcedureResult(
                steps: Replicate(examination).steps(finding, node: former, master: master, why: "its previous master")
            )
        }
        // Take a replica from the shard with the most, provided that it keeps more than the recipient will have.
        let donors = Self.donors(withAtLeast: own + 2, in: examination)
        let best = donors.max { ($0.replicaCount, $1.master) < ($1.replicaCount, $0.master) }
        guard let best, let spare = Self.spare(best.spareReplicas, for: master, in: examination) else {
            // A master without slots may have been added for a reshard.
            guard own == 0, let node = Self.spare(empty, for: master, in: examination) else {
                return ProcedureResult(instructions: own == 0 ? Self.advice(for: master, in: examination) : [])
            }
            let title = examination.language.localized(
                "make \(node.name), which has no slots, a replica of \(master.name)"
            )
            let steps = Replicate(examination).steps(finding, node: node, master: master, why: "which has no replica")
            return ProcedureResult(options: [RepairOption(title: title, steps: steps, fitsClearly: true)])
        }
        let why = "which has fewer replicas than the node's current master"
        return ProcedureResult(steps: Replicate(examination).steps(finding, node: spare, master: master, why: why))
    }

    private struct Donor {
        let master: NodeName
        let replicaCount: Int
        let spareReplicas: [Server]
    }

    /// The shards that can give up a replica without rejecting writes or losing their only synced replica.
    private static func donors(withAtLeast replicaCount: Int, in examination: Examination) -> [Donor] {
        let deployment = examination.deployment
        return examination.deployment.masters.compactMap { master in
            guard let replicas = master.id.map(examination.deployment.liveReplicas(of:)), replicas.count >= replicaCount
            else {
                return nil
            }
            // A replica that has just stalled still counts for min-replicas-to-write, but only for a few seconds.
            let synced = replicas.map(\.name).filter { deployment.syncObstacle(of: $0) == nil }
            let spares = replicas.filter { replica in
                let remaining = synced.filter { $0 != replica.name }
                return !remaining.isEmpty && deployment.writeObstacle(of: master, replicas: remaining) == nil
            }
            guard !spares.isEmpty else { return nil }
            return Donor(master: master.name, replicaCount: replicas.count, spareReplicas: spares)
        }
    }

    /// What to do if there are too few nodes; the rule's advice applies to containers, and to nodes that may return.
    private static func advice(for master: Server, in examination: Examination) -> [Instruction] {
        let deployment = examination.deployment
        guard deployment.scan.absentMembers.isEmpty, examination.hosts.allContainers.isEmpty,
            master.managedService == nil,
            deployment.queried.count == deployment.clusterMembers.count
        else { return [] }
        let text = examination.language.localized(
            """
            There is no spare node to use as a replica. Start a new, empty server with the same configuration, then \
            add it:
            """
        )
        let arguments = ["fix"] + examination.targets + ["NEW_HOST:PORT", "--apply"]
        return [Instruction(text, actions: [.init(.rcdoctor, arguments: arguments)])]
    }

    /// Prefers a replica on a different host than the master.
    private static func spare(_ replicas: [Server], for master: Server, in examination: Examination)
        -> Server?
    {
        let ordered = replicas.sorted { $0.name < $1.name }
        return ordered.last { examination.deployment.host(of: $0) != examination.deployment.host(of: master) }
            ?? ordered.last
    }
}

extension Examination {
    /// The masters without slots, keys and replicas.
    var idleMasters: [Server] {
        deployment.masters.filter {
            $0.view?.myself?.slots.isEmpty == true && $0.view?.myself?.openSlots.isEmpty == true
                && $0.isEmpty && $0.id.map(deployment.liveReplicas(of:))?.isEmpty != false
        }
    }
}
