import ClusterModel
import Deployment
import Diagnosis
import Examination
import Facts
import Gate
import Rules

/// Introduces a node that has lost its node ID, has never joined the cluster, or is unknown to some members.
///
/// An empty node becomes a replica of its former master, or of the master that most needs a replica.
struct MeetNode: Procedure {
    static let name = "meet-node"
    static let stage = RepairStage.members
    static let columns: [[String]] = [["node"], ["node", "id"], ["node", "id", "master", "old_id", "slot_count"]]

    func plan(_ finding: Finding, in examination: Examination) -> ProcedureResult {
        let deployment = examination.deployment
        guard let node = deployment.running(finding.row["node"]?.nodeName), let id = node.id else {
            return ProcedureResult(steps: forgetStaleID(finding, in: examination))
        }
        // Meeting a member also introduces all the nodes that it knows.
        let introduced = [node] + deployment.masters.filter { $0.id.map { node.view?[$0] != nil } ?? false }
        for claimant in introduced {
            guard let rival = deployment.rival(of: claimant) else { continue }
            return ProcedureResult(advice: [
                "\(claimant.name) and \(rival.node.name) both claim slots \(rival.slots). Resolve this before "
                    + "running CLUSTER MEET, or the node with the lower config epoch will delete its keys in these "
                    + "slots."
            ])
        }
        let isForeignNode = (node.view?.nodes.count ?? 0) <= 1
        let others = deployment.clusterMembers.filter { $0.id != id }
        guard isForeignNode else {
            var result = meet(
                finding,
                node: node,
                id: id,
                from: others.filter { $0.view?[id] == nil },
                in: examination
            )
            result += readdress(node, id: id, among: others, for: finding, in: examination)
            // The remaining nodes learn of it by gossip.
            if !result.steps.isEmpty {
                result.steps[result.steps.count - 1].verification.resolutionTimeout = .seconds(30)
            }
            return result
        }
        guard node.isEmpty else {
            let old = finding.row["old_id"]?.text.flatMap { NodeID($0) }
            if let old, let lost = deployment.clusterMembers.first?.view?[old],
                deployment.liveReplicas(of: old).isEmpty,
                case let steps = RejoinNodes(finding, examination: examination).steps(replacing: lost), !steps.isEmpty
            {
                return ProcedureResult(steps: steps)
            }
            return ProcedureResult(advice: [
                "\(node.name) holds keys, and only an empty node can join the cluster. Back up the keys first."
            ])
        }
        let old = finding.row["old_id"]?.text.flatMap { NodeID($0) }
        // A master with a new ID will not reclaim its slots, and the other nodes may never mark the old ID as FAIL.
        if let old, let lost = deployment.clusterMembers.lazy.compactMap({ $0.view?[old] }).first, !lost.slots.isEmpty {
            let why = "which restarted with a new node ID"
            let takeover = PromoteReplica.takeover(from: lost, why: why, for: finding, in: examination)
            return ProcedureResult(steps: takeover.map { [$0] } ?? [])
        }
        let slots = finding.row["slot_count"]?.integer ?? 0
        guard slots == 0, let living = deployment.masters.first else { return ProcedureResult() }
        var result = ProcedureResult()
        if let old { result.steps = ForgetNode.steps(old, for: finding, in: examination) }
        let introduction = meet(finding, node: node, id: id, from: [living], isNewcomer: true, in: examination)
        guard !introduction.steps.isEmpty else { return introduction }
        result.steps += introduction.steps
        if let former = formerMaster(of: node, for: finding, in: examination) {
            result.steps += Replicate(examination).stepsForNewNode(
                finding,
                node: node,
                master: former,
                why: former.sharesReplicationID(with: node) ? "its previous master" : "which has lost a replica"
            )
        } else if let master = masterWithFewestReplicas(for: node, in: examination) {
            result.steps += Replicate(examination).stepsForNewNode(
                finding,
                node: node,
                master: master,
                why: "which has the fewest replicas"
            )
        }
        return result
    }

    /// Sends a node's new address to the members that know only its old address.
    ///
    /// Gossip corrects an address only once the node counts as failing, which may start a failover, so in a small
    /// cluster every node gets a MEET. The steps have no checks; a rescan after the last one verifies the result.
    private func readdress(
        _ node: Server,
        id: NodeID,
        among others: [Server],
        for finding: Finding,
        in examination: Examination
    ) -> ProcedureResult {
        var outdated = others.filter { other in
            other.view?[id].map {
                !$0.isResponsive
                    || $0.endpoint
                        != examination.deployment.knownAddress(of: node, for: other.name, purpose: .membership)
            }
                ?? false
        }
        // A node learns its own address only from a MEET, and sends clients to the old one until then.
        if outdated.isEmpty, let other = others.first, let own = node.view?.myself?.endpoint,
            own != examination.deployment.knownAddress(of: node, for: other.name, purpose: .membership)
        {
            outdated = [other]
        }
        var result = meet(
            finding,
            node: node,
            id: id,
            from: Array(outdated.prefix(others.count < 16 ? .max : 1)),
            in: examination
        )
        for index in result.steps.indices {
            result.steps[index].verification.checks = []
            result.steps[index].verification.recheckDelay = nil
            result.steps[index].undo = nil
        }
        return result
    }

    /// Steps that forget a stale ID: one that has no address, slots or replicas in any view.
    private func forgetStaleID(_ finding: Finding, in examination: Examination) -> [RepairStep] {
        guard let id = finding.row["id"]?.text.flatMap({ NodeID($0) }) else { return [] }
        let lines = examination.deployment.clusterMembers.compactMap { $0.view?[id] }
        let isStale = lines.allSatisfy { $0.endpoint == nil && $0.slots.isEmpty }
        let isFollowed = examination.deployment.clusterMembers.contains { $0.masterID == id }
        guard !lines.isEmpty, isStale, !isFollowed else { return [] }
        return ForgetNode.steps(id, for: finding, in: examination)
    }

    /// Steps that introduce a node, each verified on both sides; a newcomer has to know all masters, and be known by
    /// all members, before later steps rely on it.
    func meet(
        _ finding: Finding,
        node: Server,
        id: NodeID,
        from introducers: [Server],
        isNewcomer: Bool = false,
        in examination: Examination
    ) -> ProcedureResult {
        let deployment = examination.deployment
        let members = deployment.clusterMembers.filter { $0.name != node.name }
        var result = ProcedureResult()
        for introducer in introducers {
            guard !Self.areInDifferentClusters(node, introducer) else {
                result.advice.append(
                    "\(node.name) and \(introducer.name) belong to different clusters. Do not run CLUSTER MEET, "
                        + "because the masters of one cluster would lose their slots and keys."
                )
                continue
            }
            guard let meet = deployment.introduction(of: node, to: introducer) else {
                result.advice.append(
                    "\(node.name) has no address that \(introducer.name) can reach. Set bind or "
                        + "cluster-announce-ip to a reachable address, then run rcdoctor fix again."
                )
                continue
            }
            var step = RepairStep(
                finding,
                on: introducer.name,
                title: "introduce \(node.name) to the cluster",
                action: meet
            )
            step.undo = Undo(.forget(id), on: (isNewcomer ? members : [introducer]).map(\.name))
            step.verification.checks = (isNewcomer ? members : [introducer]).map {
                Condition($0.name, kind: .knows([id]))
            }
            let others = isNewcomer ? deployment.masters : [introducer]
            step.verification.checks.append(Condition(node.name, kind: .knows(others.compactMap(\.id))))
            step.verification.timeout = .seconds(30)
            // From 7.2 on, a forgotten ID is gossiped for a minute, and other nodes forget it too.
            let version = introducer.versionNumber
            if !isNewcomer, version >= 70_200 { step.verification.recheckDelay = .seconds(3) }
            result.steps.append(step)
        }
        return result
    }

    /// Whether two nodes have no peer in common, and list different owners for a slot.
    ///
    /// This compares their views, because the masters of one of the clusters may be out of rcdoctor's reach.
    private static func areInDifferentClusters(_ one: Server, _ other: Server) -> Bool {
        guard let view = one.view, let otherView = other.view, view.nodes.count > 1, otherView.nodes.count > 1,
            view.nodes.allSatisfy({ otherView[$0.id] == nil })
        else { return false }
        let assigned = view.nodes.reduce(SlotSet()) { $0.union($1.slots) }
        return otherView.nodes.contains { !$0.slots.intersection(assigned).isEmpty }
    }

    /// The node's former master, if that master still owns slots.
    private func formerMaster(of node: Server, for finding: Finding, in examination: Examination) -> Server? {
        examination.deployment.formerMaster(of: node)
            ?? examination.deployment.mastersWithSlots.first { $0.name == finding.row["master"]?.nodeName }
    }

    /// Counts the other nodes that join in the same plan as replicas too; nil if the cluster has no replicas.
    private func masterWithFewestReplicas(for node: Server, in examination: Examination) -> Server? {
        let deployment = examination.deployment
        var counts: [NodeName: Int] = [:]
        for owner in deployment.mastersWithSlots {
            counts[owner.name] = owner.id.map { deployment.liveReplicas(of: $0).count } ?? 0
        }
        guard counts.values.contains(where: { $0 > 0 }) else { return nil }
        var unassigned: [NodeName] = []
        for finding in examination.diagnosis.findings
        where !finding.isMuted && finding.usesProcedure(named: Self.name) {
            guard let joining = deployment.running(finding.row["node"]?.nodeName), joining.isLoneNode,
                joining.isEmpty
            else { continue }
            if let former = formerMaster(of: joining, for: finding, in: examination) {
                counts[former.name, default: 0] += 1
            } else {
                unassigned.append(joining.name)
            }
        }
        func nextMaster() -> NodeName? { counts.min { ($0.value, $0.key) < ($1.value, $1.key) }?.key }
        // Nodes join in the order of their findings, so a rescan between the steps chooses the same masters.
        for _ in unassigned.withoutDuplicates.prefix(while: { $0 != node.name }) {
            if let master = nextMaster() { counts[master, default: 0] += 1 }
        }
        return deployment.running(nextMaster())
    }
}

extension Action {
    /// MEET defaults to a cluster bus port of port + 10000.
    static func meet(_ node: Server, at address: PeerAddress) -> Action {
        let bus = node.busEndpoint?.port
        return .meet(address, busPort: bus == address.port + NodePorts.busOffset ? nil : bus)
    }
}
