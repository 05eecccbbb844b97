import ClusterModel
import Derivations
import Examination
import Localization
import Nodes
import RuleFormat

/// Gives the slots of gone masters to their best replicas, to new servers or to the survivors, then forgets the gone nodes.
///
/// Every new owner gets a config epoch above those of the gone nodes, so that one that returns gives way.
struct ClusterRecovery {
    private let examination: Examination
    private let gone: [ClusterNode]
    /// Members that are silent, and were not named.
    private let unnamed: [Member]
    private let language: Language

    init(_ examination: Examination, gone: [Member], members: [Member]) {
        self.examination = examination
        self.gone = gone.compactMap(\.line)
        unnamed = members.filter { $0.signOfLife == nil && !gone.contains($0) }
        language = examination.language
    }

    /// The silent members that have to be gone before all slots can be served again.
    static func needed(of silent: [Member], _ examination: Examination) -> [Member] {
        let owners = silent.compactMap(\.line).filter { $0.isMaster && !$0.slots.isEmpty }
        if owners.isEmpty { return [] }
        if !examination.hasMajority { return silent }
        let alone = owners.map(\.id).filter { examination.liveReplicas(of: $0).isEmpty }
        return silent.filter { $0.line.map { owners.contains($0) || $0.masterID.map(alone.contains) == true } ?? false }
    }

    func plan() throws(Recovery.Refusal) -> RepairPlan {
        try requireWholeView()
        var plan = RepairPlan()
        var owners = examination.masters.filter { $0.nodes?.myself?.slots.isEmpty == false }
        var replicas = Dictionary(
            uniqueKeysWithValues: owners.map { ($0.name, $0.id.map(examination.liveReplicas)?.count ?? 0) }
        )
        var orphans: [ClusterNode] = []
        for line in gone where line.isMaster && !line.slots.isEmpty {
            guard let best = examination.bestCopy(of: examination.liveReplicas(of: line.id)) else {
                orphans.append(line)
                continue
            }
            plan.steps += promote(best, over: line)
            owners.append(best)
            replicas[best.name] = examination.liveReplicas(of: line.id).count - 1
        }
        var members = examination.formed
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
            plan.steps += try replace(line, by: node, epoch: epoch, members)
            owners.append(node)
        }
        plan.steps += shared.flatMap { share($0, among: owners, members) }
        let adrift = examination.formed.filter { node in
            gone.contains { $0.id == node.nodes?.myself?.masterID && $0.slots.isEmpty }
        }
        for node in adrift + spare {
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
                "make it a replica of \(master.name), which has the fewest",
                .replicate(masterID)
            )
            step.checks = members.map { Condition($0.name, .follows(replica: id, master: masterID)) }
            plan.steps.append(step)
            replicas[master.name, default: 0] += 1
        }
        plan.steps += forget(on: members)
        return plan
    }

    /// A silent node that was not named may be serving clients, or hold the only copy.
    private func requireWholeView() throws(Recovery.Refusal) {
        let alone = gone.filter { !$0.slots.isEmpty && examination.liveReplicas(of: $0.id).isEmpty }.map(\.id)
        let missing = unnamed.filter { !examination.hasMajority || $0.line?.masterID.map(alone.contains) == true }
        guard !missing.isEmpty else { return }
        let list = missing.map(\.name).joined(separator: ",")
        let why =
            examination.hasMajority
            ? language.either("it may hold the last copy of a shard", "它可能持有某个分片的最后一份数据")
            : language.either(
                "without a majority of masters, this may be the smaller side of a partition",
                "主节点不足半数，这里可能是网络分区中较小的一侧"
            )
        throw Recovery.Refusal(
            description: language.either(
                "\(list) can't be reached either, and \(why). Bring it back, or add it to --gone.",
                "\(list) 同样无法访问，\(why)。请恢复它，或把它加入 --gone。"
            )
        )
    }

    private func promote(_ replica: NodeSample, over master: ClusterNode) -> [RepairStep] {
        guard let id = replica.id else { return [] }
        let kind: Action.Failover = examination.hasMajority ? .force : .takeover
        var step = Recovery.step(
            on: replica.name,
            "take over from \(master.name): it has the best copy",
            .failover(kind)
        )
        if examination.hasNoCopy(replica) { giveUp(master, &step) }
        step.checks = examination.formed.map { Condition($0.name, .slotsBelong(master.slots, to: id)) }
        step.checks += examination.liveReplicas(of: master.id).filter { $0.id != id }.compactMap { other in
            other.id.map { Condition(other.name, .follows(replica: $0, master: id)) }
        }
        return [step]
    }

    /// The epoch can be set only while the node knows nobody; then its claim wins wherever it is heard.
    private func replace(_ master: ClusterNode, by node: NodeSample, epoch: Int, _ members: [NodeSample])
        throws(Recovery.Refusal) -> [RepairStep]
    {
        var first = Recovery.step(on: node.name, "a config epoch above those of the gone nodes", .setEpoch(epoch))
        first.guards = [Condition(node.name, .noKeys)]
        first.checks = [Condition(node.name, .ownEpoch(epoch))]
        var claim = Recovery.step(on: node.name, "take the slots of \(master.name)", .addSlots(master.slots))
        claim.checks = [Condition(node.name, .slotsBelong(master.slots, to: node.id))]
        giveUp(master, &claim)
        var meet = try introduce(node, to: members)
        meet.checks += members.map { Condition($0.name, .slotsBelong(master.slots, to: node.id)) }
        return [first, claim, meet]
    }

    private func share(_ master: ClusterNode, among owners: [NodeSample], _ members: [NodeSample]) -> [RepairStep] {
        let slots = Array(master.slots)
        return owners.enumerated().flatMap { index, owner -> [RepairStep] in
            let part = SlotSet(
                slots: slots[(slots.count * index / owners.count)..<(slots.count * (index + 1) / owners.count)]
            )
            if part.isEmpty { return [] }
            let bump = Recovery.step(on: owner.name, "a config epoch above those of the gone nodes", .bumpEpoch)
            var step = Recovery.step(on: owner.name, "take slots \(part.shortened) of \(master.name)", .addSlots(part))
            let listed = part.intersection(owner.nodes?[master.id]?.slots ?? SlotSet())
            if !listed.isEmpty { step.first = [.deleteSlots(listed)] }
            step.checks = members.map { Condition($0.name, .slotsBelong(part, to: owner.id)) }
            giveUp(master, &step)
            return [bump, step]
        }
    }

    private func giveUp(_ master: ClusterNode, _ step: inout RepairStep) {
        step.risk = .destructive
        step.loses = language.either(
            "no copy of the keys of \(master.name) is left: its slots start empty",
            "\(master.name) 的键没有留下任何副本：它的槽将从空开始"
        )
    }

    private func introduce(_ node: NodeSample, to members: [NodeSample]) throws(Recovery.Refusal) -> RepairStep {
        guard let introducer = members.first, let address = examination.address(of: node, for: introducer) else {
            throw Recovery.Refusal(
                description: language.either(
                    "the cluster can't reach \(node.name) at this address. Name it by the address that the others reach it at.",
                    "集群无法通过这个地址访问 \(node.name)。请用其他节点能访问的地址来指定它。"
                )
            )
        }
        var step = Recovery.step(on: introducer.name, "make \(node.name) known", .meet(node, at: address))
        step.checks = members.map { Condition($0.name, .knows(members.compactMap(\.id))) }
        return step
    }

    private func forget(on members: [NodeSample]) -> [RepairStep] {
        var steps = gone.flatMap { line in
            members.map { node in
                var step = Recovery.step(on: node.name, "forget \(line.name)", .forget(line.id), risk: .safe)
                step.checks = [Condition(node.name, .forgotten(line.id))]
                return step
            }
        }
        let served = examination.slotOwners.filter { owner in !unnamed.contains { $0.line?.id == owner.id } }
        // A master that was in the minority waits up to five seconds before it serves again.
        if !steps.isEmpty, served.reduce(0, { $0 + $1.slots.count }) == HashSlot.count {
            steps[steps.count - 1].checks += members.map { Condition($0.name, .stateOK) }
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
