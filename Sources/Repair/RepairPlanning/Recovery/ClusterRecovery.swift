import ClusterModel
import Derivations
import Examination
import Localization
import Nodes
import RuleFormat

/// Gives the slots of gone masters to their best replicas, to new servers or to the survivors, then forgets the gone nodes.
///
/// Every new owner gets a config epoch above those of the gone nodes, so that it keeps the slots if one returns.
struct ClusterRecovery {
    private let examination: Examination
    private let gone: [ClusterNode]
    /// Members that gave no answers, and were not named; the others may still hear from them.
    private let unexamined: [Member]
    /// The replicas that the user wants promoted.
    private let chosen: [String]
    private let language: Language

    init(_ examination: Examination, gone: [Member], promoting chosen: [String], members: [Member]) {
        self.examination = examination
        self.chosen = chosen
        self.gone = gone.compactMap(\.line)
        let examined = Set(examination.sample.nodes.compactMap(\.id))
        unexamined = members.filter { !gone.contains($0) && $0.line.map { examined.contains($0.id) } != true }
        language = examination.language
    }

    /// The unresponsive members that must be declared gone before all slots can be served again.
    static func blockingMembers(among silent: [Member], in examination: Examination) -> [Member] {
        let owners = silent.compactMap(\.line).filter { $0.isMaster && !$0.slots.isEmpty }
        if owners.isEmpty { return [] }
        if !examination.hasMajority { return silent }
        let alone = owners.map(\.id).filter { examination.liveReplicas(of: $0).isEmpty }
        return silent.filter { $0.line.map { owners.contains($0) || $0.masterID.map(alone.contains) == true } ?? false }
    }

    func plan() throws(Recovery.PlanningError) -> RepairPlan {
        try requireWholeView()
        var plan = RepairPlan()
        var owners = examination.masters.filter { $0.nodes?.myself?.slots.isEmpty == false }
        var replicas = Dictionary(
            uniqueKeysWithValues: owners.map { ($0.name, $0.id.map(examination.liveReplicas)?.count ?? 0) }
        )
        var orphans: [ClusterNode] = []
        for line in gone where line.isMaster && !line.slots.isEmpty {
            guard let best = examination.successor(among: examination.liveReplicas(of: line.id), chosen: chosen) else {
                orphans.append(line)
                continue
            }
            plan.steps += promote(best, over: line)
            owners.append(best)
            replicas[best.name] = examination.liveReplicas(of: line.id).count - 1
        }
        var members = examination.clusterMembers
        var spare = examination.sample.nodes.filter(\.isNew)[...]
        // Each promotion and each survivor may raise the cluster's epoch by one.
        var epoch = (members.compactMap { $0.clusterInfo?.currentEpoch }.max().map { Int($0) } ?? 0) + plan.steps.count
        var shared: [ClusterNode] = []
        for line in orphans {
            guard let node = spare.first(where: { $0.endpoint == line.endpoint }) ?? spare.first else {
                shared.append(line)
                continue
            }
            spare.removeAll { $0.name == node.name }
            epoch += 1
            members.append(node)
            plan.steps += try replace(line, by: node, epoch: epoch, members: members)
            owners.append(node)
        }
        plan.steps += shared.flatMap { share($0, among: owners, members: members) }
        let orphanedReplicas = examination.clusterMembers.filter { node in
            gone.contains { $0.id == node.nodes?.myself?.masterID && $0.slots.isEmpty }
        }
        for node in orphanedReplicas + spare {
            guard
                let master = owners.min(by: { (replicas[$0.name] ?? 0, $0.name) < (replicas[$1.name] ?? 0, $1.name) }),
                let id = node.id, let masterID = master.id
            else { continue }
            if node.isNew {
                members.append(node)
                plan.steps.append(try introduce(node, to: members))
            }
            var step = Recovery.step(
                on: node.name,
                title: "make it a replica of \(master.name), which has the fewest",
                action: .replicate(masterID)
            )
            step.checks = members.map { Condition($0.name, kind: .follows(replica: id, master: masterID)) }
            plan.steps.append(step)
            replicas[master.name, default: 0] += 1
        }
        plan.steps += forget(on: members)
        return plan
    }

    /// Throws if a node that was neither examined nor declared gone may be serving clients or hold the only copy.
    private func requireWholeView() throws(Recovery.PlanningError) {
        let alone = gone.filter { !$0.slots.isEmpty && examination.liveReplicas(of: $0.id).isEmpty }.map(\.id)
        let missing = unexamined.filter { !examination.hasMajority || $0.line?.masterID.map(alone.contains) == true }
        guard !missing.isEmpty else { return }
        let why =
            examination.hasMajority
            ? language.localized("it may hold the last copy of a shard")
            : language.localized("without a majority of masters, this may be the smaller side of a partition")
        let silent = missing.filter { $0.signOfLife == nil }
        let list = (silent.isEmpty ? missing : silent).map(\.name).joined(separator: ",")
        throw Recovery.PlanningError(
            description: silent.isEmpty
                ? language.localized(
                    """
                    \(list) is not known to be gone but could not be examined, and \(why). If it has only just \
                    died, try again in a moment; otherwise a scan says why it gives no answers.
                    """
                )
                : language.localized(
                    "\(list) can't be reached either, and \(why). Bring it back, or add it to --gone."
                )
        )
    }

    private func promote(_ replica: NodeSample, over master: ClusterNode) -> [RepairStep] {
        guard let id = replica.id else { return [] }
        let kind: Action.Failover = examination.hasMajority ? .force : .takeover
        var step = Recovery.step(
            on: replica.name,
            title: "take over from \(master.name)" + (chosen.contains(replica.name) ? "" : ": it has the best copy"),
            action: .failover(kind)
        )
        if examination.hasNoCopy(replica) { markDataLoss(of: master, in: &step) }
        step.checks = examination.clusterMembers.map { Condition($0.name, kind: .slotsBelong(master.slots, to: id)) }
        step.checks += examination.liveReplicas(of: master.id).filter { $0.id != id }.compactMap { other in
            other.id.map { Condition(other.name, kind: .follows(replica: $0, master: id)) }
        }
        return [step]
    }

    /// Steps that give a gone master's slots to a new node.
    ///
    /// The config epoch comes first, because it can be set only while the node knows no others.
    private func replace(_ master: ClusterNode, by node: NodeSample, epoch: Int, members: [NodeSample])
        throws(Recovery.PlanningError) -> [RepairStep]
    {
        var first = Recovery.step(
            on: node.name,
            title: "a config epoch above those of the gone nodes",
            action: .setEpoch(epoch)
        )
        first.guards = [Condition(node.name, kind: .noKeys)]
        first.checks = [Condition(node.name, kind: .ownEpoch(epoch))]
        var claim = Recovery.step(
            on: node.name,
            title: "take the slots of \(master.name)",
            action: .addSlots(master.slots)
        )
        claim.checks = [Condition(node.name, kind: .slotsBelong(master.slots, to: node.id))]
        markDataLoss(of: master, in: &claim)
        var meet = try introduce(node, to: members)
        meet.checks += members.map { Condition($0.name, kind: .slotsBelong(master.slots, to: node.id)) }
        return [first, claim, meet]
    }

    private func share(_ master: ClusterNode, among owners: [NodeSample], members: [NodeSample]) -> [RepairStep] {
        let slots = Array(master.slots)
        return owners.enumerated().flatMap { index, owner -> [RepairStep] in
            let part = SlotSet(
                slots: slots[(slots.count * index / owners.count)..<(slots.count * (index + 1) / owners.count)]
            )
            if part.isEmpty { return [] }
            let bump = Recovery.step(
                on: owner.name,
                title: "a config epoch above those of the gone nodes",
                action: .bumpEpoch
            )
            var step = Recovery.step(
                on: owner.name,
                title: "take slots \(part.shortened) of \(master.name)",
                action: .addSlots(part)
            )
            let listed = part.intersection(owner.nodes?[master.id]?.slots ?? SlotSet())
            if !listed.isEmpty { step.first = [.deleteSlots(listed)] }
            step.checks = members.map { Condition($0.name, kind: .slotsBelong(part, to: owner.id)) }
            markDataLoss(of: master, in: &step)
            return [bump, step]
        }
    }

    private func markDataLoss(of master: ClusterNode, in step: inout RepairStep) {
        step.risk = .destructive
        step.loses = language.localized("no copy of the keys of \(master.name) is left: its slots start empty")
    }

    private func introduce(_ node: NodeSample, to members: [NodeSample]) throws(Recovery.PlanningError) -> RepairStep {
        guard let introducer = members.first, let address = examination.address(of: node, for: introducer) else {
            throw Recovery.PlanningError(
                description: language.localized(
                    """
                    the cluster can't reach \(node.name) at this address. Name it by the address that the \
                    others reach it at.
                    """
                )
            )
        }
        var step = Recovery.step(
            on: introducer.name,
            title: "make \(node.name) known",
            action: .meet(node, at: address)
        )
        step.checks = members.map { Condition($0.name, kind: .knows(members.compactMap(\.id))) }
        return step
    }

    private func forget(on members: [NodeSample]) -> [RepairStep] {
        var steps = gone.flatMap { line in
            members.map { node in
                var step = Recovery.step(
                    on: node.name,
                    title: "forget \(line.name)",
                    action: .forget(line.id),
                    risk: .safe
                )
                step.checks = [Condition(node.name, kind: .forgotten(line.id))]
                return step
            }
        }
        let silent = unexamined.filter { $0.signOfLife == nil }.compactMap(\.line?.id)
        let served = examination.slotOwners.filter { !silent.contains($0.id) }
        // A master that was in the minority waits up to five seconds before it serves again.
        if !steps.isEmpty, served.reduce(0, { $0 + $1.slots.count }) == HashSlot.count {
            steps[steps.count - 1].checks += members.map { Condition($0.name, kind: .stateOK) }
        }
        return steps
    }
}

extension ClusterNode {
    fileprivate var name: String { endpoint?.description ?? id.short }
}

extension NodeSample {
    /// An empty cluster node that has never been a member of a cluster.
    fileprivate var isNew: Bool {
        guard state == .answered, nodes?.nodes.count == 1, let own = nodes?.myself else { return false }
        return own.slots.isEmpty && own.configEpoch == 0 && info?.databases.isEmpty == true
    }
}
