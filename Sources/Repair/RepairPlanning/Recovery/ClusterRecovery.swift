import ClusterModel
import Deployment
import Examination
import Gate
import Localization
import RuleFormat

/// The commands of a ``Recovery`` in a cluster.
///
/// The slots of a lost master go to its best replica, to a new server or to the survivors. Every new owner gets a config
/// epoch above those of the lost nodes, so that it keeps the slots if one returns.
struct ClusterRecovery {
    private let recovery: Recovery
    private let examination: Examination
    private var deployment: Deployment { examination.deployment }
    private let language: Language

    init(_ recovery: Recovery) {
        self.recovery = recovery
        examination = recovery.examination
        language = examination.language
    }

    func plan() -> RepairPlan {
        var promotions = staleImports.dispensable
        var masters = [RepairStep]()
        var successors: [NodeName: NodeID] = [:]
        for (master, remedy) in recovery.outages {
            switch remedy {
            case .promote(let name):
                let shard = recovery.replicas(of: master)
                guard let replica = shard.first(where: { $0.name == name }) else { continue }
                promotions += promote(replica, over: master)
                for member in shard { successors[member.name] = replica.line?.id }
                masters += recovery.start(master.name).dispensable
            case .startMaster: masters += recovery.start(master.name)
            case .wait, .reassignSlots, .hold: break
            }
        }
        let steps =
            promotions + masters
            + recovery.remainingServers.flatMap { start($0, following: successors[$0.name]).dispensable }
        guard !recovery.lost.isEmpty else { return RepairPlan(steps: steps) }
        return RepairPlan(
            steps: steps + replaceLostNodes(started: steps.filter { $0.hostOperation != nil }.map(\.node))
        )
    }

    /// Why the lost nodes can't be replaced now; nil if the known preconditions hold.
    var objection: RecoveryObjection? {
        for case (let master, .promote(let replica)) in recovery.outages {
            if let objection = blockedVoters(of: replica, replacing: master) { return objection }
        }
        if let member = deployment.clusterMembers.first,
            let node = deployment.queried.first(where: {
                $0.isNew && deployment.introduction(of: $0, to: member) == nil
            })
        {
            return .unreachableAddress(node.name)
        }
        return partialView
    }

    /// Says which bus links keep a replica from being elected; nil if none does.
    func blockedVoters(of replica: NodeName, replacing master: Member) -> RecoveryObjection? {
        let blocked = master.line.map { deployment.blockedVoters(of: replica, replacing: $0.id) } ?? []
        return blocked.isEmpty ? nil : .blockedVoters(blocked, replica: replica, master: master.name)
    }

    /// Names the members that were neither examined nor declared lost, if they may serve clients or hold unique data.
    private var partialView: RecoveryObjection? {
        let unexamined = recovery.members.filter { member in
            !recovery.lost.contains(member) && member.line.map { deployment.name(of: $0.id) == nil } == true
                && recovery.start(member.name).isEmpty && !(member.isGhost && member.slots.isEmpty)
        }
        let lastCopies = recovery.lost.filter { !$0.slots.isEmpty }.map(recovery.replicas).filter { shard in
            shard.allSatisfy { unexamined.contains($0) || recovery.copies[$0.name].isEmpty }
        }
        let hasMajority = deployment.hasMajority
        // A server whose files were read is known to be stopped.
        let missing = unexamined.filter {
            !hasMajority && recovery.copies[$0.name].place == .unknown || lastCopies.joined().contains($0)
        }
        guard !missing.isEmpty else { return nil }
        let risk: UnexaminedRisk = hasMajority ? .lastDataset : .partition
        let silent = missing.filter { $0.signOfLife == nil }
        let nodes = (silent.isEmpty ? missing : silent).map(\.name)
        return silent.isEmpty
            ? .mayBeRunning(nodes, risk: risk)
            : .alsoUnreachable(nodes, risk: risk)
    }

    // MARK: - Promotions

    private func start(_ member: Member, following master: NodeID?) -> [RepairStep] {
        guard let master, let id = member.line?.id else { return recovery.start(member.name) }
        return recovery.start(member.name).checked(by: [
            Condition(member.name, kind: .listsAsReplica(replica: id, master: master))
        ])
    }

    private func promote(_ replica: Member, over master: Member) -> [RepairStep] {
        guard let id = replica.line?.id, let masterID = master.line?.id else { return [] }
        let newerData = newerData(of: master, missingOn: replica)
        let isNewest = newerData == nil && recovery.isNewest(replica.name, after: master.name)
        var step = Recovery.step(
            on: replica.name,
            title: "promote this replica of \(master.name)" + (isNewest ? ", because it has the most recent data" : ""),
            action: .failover(deployment.votes(for: replica.name, replacing: masterID).areCertain ? .force : .takeover)
        )
        if step.action == .failover(.takeover), recovery.copies[master.name].place == .unknown {
            step.impact.warning = language.localized(
                """
                TAKEOVER skips the election. Don't use it if the old master may still serve clients behind a network \
                partition
                """
            )
        }
        if let newerData {
            step.risk = .destructive
            step.impact.warning = language.localized(
                """
                \(newerData.node) runs outside the cluster, and has keys of these slots that this replica lacks. To keep \
                them, restore the old nodes.conf of that server instead
                """
            )
        } else if deployment.running(replica.name).map(deployment.hasNoCopy) ?? recovery.copies[replica.name].isEmpty {
            markDataLoss(of: master, in: &step)
        }
        step.guards = [Condition(replica.name, kind: .listsAsReplica(replica: id, master: masterID))]
        step.verification.checks = deployment.clusterMembers.map { $0.sees(master.slots, at: id) }
        step.verification.checks += deployment.liveReplicas(of: masterID).filter { $0.id != id }.compactMap { other in
            other.id.map { Condition(other.name, kind: .listsAsReplica(replica: $0, master: id)) }
        }
        // A replica that has just started must learn the current epoch, and reach the voters.
        let knowsMasters = Condition(replica.name, kind: .knows(deployment.masters.compactMap(\.id)))
        return start(replica, following: masterID).checked(by: [knowsMasters]) + [step]
            + deployment.masters.flatMap { reopen($0.importing.intersection(master.slots), from: replica, to: $0) }
    }

    /// The dataset of a master that has restarted with its data but a new node ID, if the replica lacks some of it.
    ///
    /// Such a server knows no other node, and claims the slots of the keys that it has loaded.
    private func newerData(of master: Member, missingOn replica: Member) -> DataCopy? {
        let promoted = recovery.copies[replica.name]
        let restarted = deployment.queried.filter { node in
            guard node.isLoneNode, let claimed = node.view?.myself?.slots else { return false }
            return !claimed.intersection(master.slots).isEmpty
        }
        return restarted.map { recovery.copies[$0.name] }.first { dataset in
            guard let keys = dataset.keys, let promotedKeys = promoted.keys else { return false }
            return keys > promotedKeys || promoted.lacksWrites(of: dataset)
        }
    }

    /// Steps for the masters that have missed the failover of a node from which they import slots.
    private var staleImports: [RepairStep] {
        deployment.masters.filter { !$0.importing.isEmpty }.flatMap { node in
            let absent = Set((recovery.lost + recovery.absent).compactMap(\.line?.id))
            let open = (node.view?.myself?.openSlots ?? []).filter { absent.contains($0.peer) }.map(\.slot)
            let stale = node.importing.intersection(SlotSet(slots: open))
            return recovery.members.filter { deployment.running($0.name) != nil && $0.name != node.name }.flatMap {
                reopen($0.slots.intersection(stale), from: $0, to: node)
            }
        }
    }

    /// Continues a migration with the successor of its source, so that clients reach the keys that had already moved.
    ///
    /// A node ignores gossip about a slot that it imports, so it returns CLUSTERDOWN while the old owner is down.
    /// CLUSTER FORGET of that owner would close the slot, and hide its keys. Seen on Redis 7.2.11 and 8.8.0.
    private func reopen(_ slots: SlotSet, from owner: Member, to importer: Server) -> [RepairStep] {
        guard !slots.isEmpty, let source = owner.line?.id, let target = importer.id else { return [] }
        let actions: [(NodeName, Action)] =
            slots.map { (importer.name, .assignSlot($0, source)) } + [
                (importer.name, .openSlots(slots, isImporting: true, peer: source)),
                (owner.name, .openSlots(slots, isImporting: false, peer: target)),
            ]
        let title = "continue the migration to \(importer.name) from the new owner, \(owner.name)"
        var steps = actions.map { Recovery.step(on: $0, title: title, action: $1, risk: .safe) }
        steps[0].guards = [
            Condition(importer.name, kind: .slotOpen(slots)),
            Condition(owner.name, kind: .slotsBelong(slots, to: source)),
        ]
        return steps.checked(by: [Condition(importer.name, kind: .slotsBelong(slots, to: source))])
    }

    // MARK: - Lost nodes

    /// Reassigns the slots whose data is lost, restores replicas, and forgets the lost nodes.
    ///
    /// - Parameter started: the servers that earlier steps start.
    private func replaceLostNodes(started: [NodeName]) -> [RepairStep] {
        var steps: [RepairStep] = []
        var owners: [Owner] = []
        var orphans: [Member] = []
        for master in recovery.members where !master.slots.isEmpty {
            var shard = [master] + recovery.replicas(of: master)
            switch recovery.outages.first(where: { $0.master == master })?.remedy {
            case .reassignSlots:
                orphans.append(master)
                continue
            case .wait, .hold: continue
            case .promote(let name): shard = shard.filter { $0.name == name } + shard.filter { $0.name != name }
            case .startMaster, nil: break
            }
            let running = shard.filter { deployment.running($0.name) != nil || started.contains($0.name) }
            guard let owner = running.first, owner == shard.first, let id = owner.line?.id else { continue }
            owners.append(Owner(name: owner.name, id: id, replicas: running.count - 1))
        }
        var members = deployment.clusterMembers
        var spare = deployment.queried.filter(\.isNew)
        // Each promotion and each survivor may raise the cluster's epoch by one.
        var epoch =
            (members.compactMap { $0.clusterInfo?.currentEpoch }.max().map { Int($0) } ?? 0) + recovery.outages.count
        var shared: [(master: Member, slots: SlotSet, heirs: [Owner]?)] = []
        for var master in orphans {
            // A master that imports a slot has the keys that were already moved.
            for node in deployment.masters {
                let slots = node.importing.intersection(master.slots)
                guard let id = node.id, !slots.isEmpty else { continue }
                shared.append((master, slots, [Owner(name: node.name, id: id)]))
                master.slots = master.slots.subtracting(slots)
            }
            guard !master.slots.isEmpty, let node = spare.first(where: { $0.name == master.address }) ?? spare.first,
                let id = node.id
            else {
                shared.append((master, master.slots, nil))
                continue
            }
            spare.removeAll { $0.name == node.name }
            epoch += 1
            members.append(node)
            steps += replace(master, by: node, epoch: epoch, members: members)
            owners.append(Owner(name: node.name, id: id))
        }
        steps += shared.flatMap { share($0.slots, of: $0.master, among: $0.heirs ?? owners, members: members) }
        let orphanedReplicas = deployment.clusterMembers.filter { node in
            recovery.lost.contains { $0.line?.id == node.masterID && $0.slots.isEmpty }
        }
        for node in orphanedReplicas + spare {
            owners.sort { ($0.replicas, $0.name) < ($1.replicas, $1.name) }
            guard let master = owners.first, let id = node.id else { continue }
            if node.isNew {
                members.append(node)
                steps += introduce(node, to: members).checked(by: [Condition(node.name, kind: .knows([master.id]))])
            }
            var step = Recovery.step(
                on: node.name,
                title: "make the node a replica of \(master.name), which has the fewest replicas",
                action: .replicate(master.id)
            )
            step.verification.checks = members.map {
                Condition($0.name, kind: .listsAsReplica(replica: id, master: master.id))
            }
            steps += [step].dispensable
            owners[0].replicas += 1
        }
        return steps + forget(on: members.map(\.name) + started).dispensable
    }

    /// A master that is running once the promotions and starts are done.
    private struct Owner {
        let name: NodeName
        let id: NodeID
        var replicas = 0
    }

    /// Steps that assign a lost master's slots to a new node.
    ///
    /// The config epoch comes first, because it can be set only while the node knows no others.
    private func replace(_ master: Member, by node: Server, epoch: Int, members: [Server])
        -> [RepairStep]
    {
        var first = Recovery.step(
            on: node.name,
            title: "raise the config epoch so that this node's slot claims override those of the lost nodes",
            action: .setEpoch(epoch)
        )
        first.guards = [Condition(node.name, kind: .noKeys)]
        first.verification.checks = [Condition(node.name, kind: .ownEpoch(epoch))]
        var claim = Recovery.step(
            on: node.name,
            title: "reassign the slots of \(master.name) to this node",
            action: .addSlots(master.slots)
        )
        claim.verification.checks = [Condition(node.name, kind: .slotsBelong(master.slots, to: node.id))]
        markDataLoss(of: master, in: &claim)
        return [first, claim]
            + introduce(node, to: members).checked(by: members.map { $0.sees(master.slots, at: node.id) })
    }

    private func share(_ all: SlotSet, of master: Member, among owners: [Owner], members: [Server]) -> [RepairStep] {
        let slots = Array(all)
        return owners.enumerated().flatMap { index, owner -> [RepairStep] in
            let part = SlotSet(
                slots: slots[(slots.count * index / owners.count)..<(slots.count * (index + 1) / owners.count)]
            )
            if part.isEmpty { return [] }
            let bump = Recovery.step(
                on: owner.name,
                title: "raise the config epoch so that this node's slot claims override those of the lost nodes",
                action: .bumpEpoch
            )
            var step = Recovery.step(
                on: owner.name,
                title: "reassign slots \(part.shortened) from \(master.name) to this node",
                action: .addSlots(part)
            )
            let node = deployment.running(owner.name)
            let listed =
                node == nil ? part : part.intersection(master.line.flatMap { node?.view?[$0.id]?.slots } ?? SlotSet())
            if !listed.isEmpty { step.precedingActions = [.deleteSlots(listed)] }
            step.verification.checks = members.map {
                $0.name == owner.name
                    ? Condition($0.name, kind: .slotsBelong(part, to: owner.id)) : $0.sees(part, at: owner.id)
            }
            markDataLoss(of: master, in: &step)
            if node?.importing.intersection(part).isEmpty == false {
                step.impact.warning = language.localized(
                    "only the keys that were already migrated to \(owner.name) will be kept"
                )
            }
            return [bump, step]
        }
    }

    private func markDataLoss(of master: Member, in step: inout RepairStep) {
        step.risk = .destructive
        step.impact.warning = language.localized("all keys of \(master.name) will be lost, and its slots will be empty")
    }

    private func introduce(_ node: Server, to members: [Server]) -> [RepairStep] {
        guard let introducer = members.first, let meet = deployment.introduction(of: node, to: introducer) else {
            return []
        }
        var step = Recovery.step(
            on: introducer.name,
            title: "introduce \(node.name) to the cluster",
            action: meet
        )
        step.verification.checks = members.map { Condition($0.name, kind: .knows(members.compactMap(\.id))) }
        return [step]
    }

    private func forget(on nodes: [NodeName]) -> [RepairStep] {
        var steps = recovery.lost.flatMap { member -> [RepairStep] in
            guard let id = member.line?.id else { return [] }
            return nodes.map { node in
                var step = Recovery.step(
                    on: node,
                    title: "remove \(member.name) from the cluster",
                    action: .forget(id),
                    risk: .safe
                )
                step.verification.checks = [Condition(node, kind: .forgotten(id))]
                return step
            }
        }
        // A master that was in the minority waits up to five seconds before it serves again.
        if !steps.isEmpty, !recovery.outages.isEmpty, recovery.unrestored.isEmpty,
            recovery.members.reduce(0, { $0 + $1.slots.count }) == HashSlot.count
        {
            let observers = nodes.filter { deployment.running($0)?.importing.isEmpty == true }
            steps[steps.count - 1].verification.checks += observers.map { Condition($0, kind: .stateOK) }
        }
        return steps
    }
}

extension Server {
    /// An empty cluster node that has never been a member of a cluster.
    fileprivate var isNew: Bool {
        guard isExamined, isLoneNode, let own = view?.myself else { return false }
        return own.slots.isEmpty && own.configEpoch == 0 && isEmpty
    }

    /// Checks that this node has learned of the new owner; a node ignores gossip about slots that it imports.
    func sees(_ slots: SlotSet, at owner: NodeID?) -> Condition {
        Condition(name, kind: .slotsBelong(slots.subtracting(importing), to: owner))
    }
}
