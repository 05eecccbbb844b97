import ClusterModel
import Deployment
import Diagnosis
import Examination
import Facts
import Gate
import Localization
import RuleFormat
import Rules

/// Clears leftover slots from a node that belongs to no cluster, so that it can be added.
///
/// If the creation of a cluster was interrupted after the slots were assigned, the node joins with its slots instead.
///
/// A node with keys is flushed only if they are redundant: its old ID belonged to the shard of the live master that
/// owns all of these slots, as a replica, or as the master that was replaced. It then rejoins that shard.
struct ClearForeignNode: Procedure {
    static let name = "clear-foreign-node"
    static let stage = RepairStage.members
    static let columns: [[String]] = [["keys", "node"]]

    func plan(_ finding: Finding, in examination: Examination) -> ProcedureResult {
        let deployment = examination.deployment
        guard let node = deployment.running(finding.row["node"]?.nodeName), let own = node.view?.myself else {
            return ProcedureResult()
        }
        guard node.hasKeys else {
            if let member = deployment.masters.first, examination.isUnfinishedCluster(lacking: own.slots) {
                return MeetNode().meet(
                    finding,
                    node: node,
                    id: own.id,
                    from: [member],
                    isNewcomer: true,
                    in: examination
                )
            }
            return ProcedureResult(steps: [Self.drop(own.slots, for: finding, on: node)])
        }
        if deployment.clusterMembers.isEmpty {
            return ProcedureResult(steps: RejoinNodes(finding, examination: examination).stepsForAll())
        }
        let past = examination.formerIdentity(of: node)
        guard let master = past?.master ?? Self.owner(ofCopyAt: node, in: examination) else {
            // Until its replica is promoted, this node has the authoritative dataset.
            return ProcedureResult(steps: Self.takeover(from: own, at: node, for: finding, in: examination))
        }
        let keys = finding.row["keys"]?.integer.map { "\($0) " } ?? ""
        var empty = RepairStep(
            finding,
            on: node.name,
            title: "delete the node's old data, because \(master.name) now owns these slots",
            action: .erase(.plain("FLUSHALL")),
            risk: .destructive
        )
        empty.impact.warning = finding.rule.language.localized(
            "the node's \(keys)keys will be deleted, including any that are missing on \(master.name)"
        )
        if let id = master.id {
            empty.guards = [Condition(master.name, kind: .slotsBelong(own.slots, to: id))]
        }
        empty.verification.checks = [Condition(node.name, kind: .noKeys)]
        var steps = [empty, Self.drop(own.slots, for: finding, on: node)]
        if let past { steps += ForgetNode.steps(past.id, for: finding, in: examination) }
        guard let living = deployment.masters.first else { return ProcedureResult() }
        let introduction = MeetNode().meet(
            finding,
            node: node,
            id: own.id,
            from: [living],
            isNewcomer: true,
            in: examination
        )
        guard !introduction.steps.isEmpty else { return introduction }
        steps += introduction.steps
        steps += Replicate(examination).stepsForNewNode(finding, node: node, master: master, why: "its previous master")
        return ProcedureResult(steps: steps)
    }

    /// The master without replicas that owns all slots that a seed node claims.
    ///
    /// This is the fallback when all nodes have lost their nodes.conf, so that no old ID is left to go by.
    private static func owner(ofCopyAt node: Server, in examination: Examination) -> Server? {
        guard node.isSeed, let slots = node.view?.myself?.slots else { return nil }
        return examination.deployment.masters.first { master in
            master.view?.myself.map {
                slots.subtracting($0.slots).isEmpty && examination.deployment.liveReplicas(of: $0.id).isEmpty
            } == true
        }
    }

    /// Promotes a replica of a master that has lost its nodes.conf, and whose old node ID still owns the slots.
    private static func takeover(
        from own: ClusterNode,
        at node: Server,
        for finding: Finding,
        in examination: Examination
    ) -> [RepairStep] {
        let lost = examination.deployment.clusterMembers.lazy.compactMap(\.view).flatMap(\.nodes).first { line in
            line.isMaster && line.id != own.id && !line.slots.isEmpty && own.slots.subtracting(line.slots).isEmpty
                && examination.deployment.name(of: line.id) == nil
                && (line.flags.contains(.noaddr) || [own.endpoint, node.endpoint].contains(line.endpoint))
        }
        guard let lost else { return [] }
        let why = "which restarted with a new node ID"
        return PromoteReplica.takeover(from: lost, why: why, for: finding, in: examination).map { [$0] }
            ?? RejoinNodes(finding, examination: examination).steps(replacing: lost)
    }

    private static func drop(_ slots: SlotSet, for finding: Finding, on node: Server) -> RepairStep {
        var step = RepairStep(
            finding,
            on: node.name,
            title: "clear the stale slot claims of this empty node",
            action: .flushSlots,
            risk: .disruptive
        )
        step.guards = [Condition(node.name, kind: .noKeys)]
        step.verification.checks = [Condition(node.name, kind: .slotsBelong(slots, to: nil))]
        step.undo = Undo(.addSlots(slots))
        return step
    }
}

extension Examination {
    /// Whether the nodes that know each other have no keys, and no other node claims or is assigned these slots.
    fileprivate func isUnfinishedCluster(lacking slots: SlotSet) -> Bool {
        let lines = deployment.queried.compactMap(\.view).flatMap(\.nodes)
        let claimants = Set(lines.filter { !$0.slots.intersection(slots).isEmpty }.map(\.id))
        return claimants.count == 1 && deployment.clusterMembers.allSatisfy { $0.isEmpty }
    }

    /// The node's previous ID at this address, if it belonged to the shard of a live master that owns all the slots
    /// that the node now claims.
    func formerIdentity(of node: Server) -> (id: NodeID, master: Server)? {
        guard let own = node.view?.myself, node.isLoneNode else { return nil }
        let lines = deployment.clusterMembers.filter { $0.name != node.name }.compactMap(\.view).flatMap(\.nodes)
        // An ID without an address could belong to any node, so the match must be unique.
        var found: [NodeID: Server] = [:]
        for line in lines where line.slots.isEmpty && line.id != own.id {
            let isHere = line.endpoint != nil && [own.endpoint, node.endpoint].contains(line.endpoint)
            guard isHere || line.flags.contains(.noaddr),
                let master = deployment.masters.first(where: { master in
                    master.view?.myself.map { own.slots.subtracting($0.slots).isEmpty } == true
                        && (line.isMaster || master.id == line.masterID)
                })
            else { continue }
            found[line.id] = master
        }
        guard found.count == 1, let (id, master) = found.first else { return nil }
        return (id, master)
    }
}
