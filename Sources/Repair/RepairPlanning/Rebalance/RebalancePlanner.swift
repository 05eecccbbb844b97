import ClusterModel
import Deployment
import Diagnosis
import Examination
import Gate
import Localization
import RuleFormat

/// Plans what is left of a ``RebalanceRequest``: nodes join, slots move, and nodes leave, in that order.
struct RebalancePlanner {
    private let request: RebalanceRequest
    private let goal: RepairGoal
    private let examination: Examination
    private var deployment: Deployment { examination.deployment }
    private let members: RebalanceMembers
    private let enlargement: Enlargement
    /// The masters that share the slots in the end.
    private let heirs: [Server]
    private let builder: RebalanceSteps
    private let sizes: SlotSizes

    /// - Parameter finding: the finding that the steps repair; nil for a request.
    init(
        _ request: RebalanceRequest,
        goal: RepairGoal = RepairGoal(),
        for finding: Finding? = nil,
        in examination: Examination
    )
        throws(PlanningError)
    {
        self.request = request
        self.goal = goal
        self.examination = examination
        members = try RebalanceMembers(request, in: examination)
        enlargement = Enlargement(members, replicas: request.replicas, in: examination)
        heirs = members.staying.filter { [enlargement] in $0.isClusterMaster && !enlargement.becomesReplica($0) }
        let origin = finding.map { StepOrigin.rule(id: $0.rule.id) } ?? .request(.rebalance)
        builder = RebalanceSteps(
            origin: origin,
            finding: finding?.id ?? origin.label,
            members: members,
            examination: examination
        )
        sizes = examination.slotSizes ?? SlotSizes(estimatedFrom: members.owners)
    }

    /// The steps, which have not passed the gate yet.
    func steps() throws(PlanningError) -> [RepairStep] {
        let removal = Removal(members: members, builder: builder, goal: goal, examination: examination)
        let resumed = unfinishedTransfers
        try PlanningError.requireNone(of: obstacles(resuming: resumed ?? []))
        try PlanningError.requireNone(of: enlargement.obstacles + removal.obstacles)
        // The replicas of a shard join the master that takes its last slot.
        var transfers = if let resumed { resumed } else { try newTransfers() }
        transfers.sort { need(of: $0) > need(of: $1) }
        try PlanningError.requireNone(of: obstacles(to: transfers) + laggingReplicas(besides: transfers))

        var moves = transfers.flatMap { builder.moves(of: $0, sizes: sizes, masters: heirs) }
        if members.owners.count >= 3, heirs.count < 3, !moves.isEmpty {
            let warning = examination.language.localized(
                "with fewer than three masters, no replica is promoted automatically"
            )
            moves[0].impact.add(warning: warning)
        }
        let libraries = transfers.flatMap(builder.libraries)
        func heir(of master: Server) -> Server? {
            transfers.last { $0.source.name == master.name }?.target
                ?? heirs.min { members.stayingReplicas(of: $0).count < members.stayingReplicas(of: $1).count }
        }
        var steps =
            try clearedFiles(before: transfers) + enlargement.steps(builder)
            + libraries.grouped { [$0.node.text, $0.libraryName] }.compactMap(\.first) + removal.preparation + moves
        let departure = removal.steps(heir: heir, after: enlargement)
        steps += missedSaves(besides: transfers, before: departure) + departure
        // Slots can't return to a node that has left. The opposite request reverts a change of members.
        if !request.namedNodes.isEmpty { for index in steps.indices { steps[index].undo = nil } }
        return steps
    }

    /// Rewrites the files of the nodes that are about to get their first keys.
    private func clearedFiles(before transfers: [SlotTransfer]) -> [RepairStep] {
        let newcomers = (transfers.map(\.target) + enlargement.pairs.map(\.replica)).filter {
            $0.servedSlots.isEmpty && $0.isEmpty
        }
        return newcomers.grouped(by: \.name).compactMap(\.first).flatMap { node in
            OldDataFiles(of: node, in: examination).harmful.map { builder.clear($0, on: node) }
        }
    }

    /// The saves that a run on another host did not get to, where INFO shows that.
    private func missedSaves(besides transfers: [SlotTransfer], before departure: [RepairStep]) -> [RepairStep] {
        guard builder.origin.isRequest else { return [] }
        let targets = Set(transfers.map(\.target.name))
        // A node that has left may have kept its file because its keys were not saved elsewhere.
        let gone = members.removed.filter { !members.isLeaving($0) }.map(\.name)
        let clearsKeptFile = departure.contains { $0.action == .clearFile(.rdb) && gone.contains($0.node) }
        let unsaved = heirs.filter { clearsKeptFile ? $0.hasImportedIntoRDB : $0.hasNeverSavedItsImports }
        return unsaved.filter { !targets.contains($0.name) }.map {
            .saveKeys(on: $0.name, origin: .request(.resume), in: examination.language)
        }
    }

    /// The replicas that still lack the keys of an earlier run; before further keys move, the executor waits for them.
    private func laggingReplicas(besides transfers: [SlotTransfer]) -> [any Refusal] {
        let receivers = goal.unconfirmedReceivers.filter { name in !transfers.contains { $0.target.name == name } }
        return receivers.flatMap(deployment.onlineReplicas).compactMap(deployment.syncObstacle)
    }

    /// Sorts the transfers of a source so that the last one goes to a master with few replicas, on other hosts.
    private func need(of transfer: SlotTransfer) -> (Int, Int) {
        let orphans = members.isLeaving(transfer.source) ? members.stayingReplicas(of: transfer.source) : []
        guard !orphans.isEmpty else { return (.max, 0) }
        let neighbours = orphans.count { deployment.host(of: $0) == deployment.host(of: transfer.target) }
        return (members.stayingReplicas(of: transfer.target).count, neighbours)
    }

    // MARK: - Which slots move

    /// The slots that are not where an earlier run was to put them; nil if there is no such run to continue.
    ///
    /// A new plan would differ, because clients have changed the sizes of the slots.
    private var unfinishedTransfers: [SlotTransfer]? {
        guard goal.hasBegun else { return nil }
        var transfers: [SlotTransfer] = []
        for (id, slots) in goal.slotDestinations {
            let successor = deployment.master(of: id)?.name
            guard let target = heirs.first(where: { $0.name == successor }) else { return nil }
            for source in members.all where source.isClusterMaster && source.name != target.name {
                let migrating = source.view?.myself?.openSlots.filter { $0.direction == .migrating }.map(\.slot) ?? []
                let left = source.servedSlots.union(SlotSet(slots: migrating)).intersection(slots)
                if !left.isEmpty { transfers.append(SlotTransfer(source: source, target: target, slots: left)) }
            }
        }
        let moved = transfers.reduce(SlotSet()) { $0.union($1.slots) }
        let emptiesAll = members.owners.allSatisfy {
            !members.isLeaving($0) || $0.servedSlots.subtracting(moved).isEmpty
        }
        return emptiesAll ? transfers : nil
    }

    private func newTransfers() throws(PlanningError) -> [SlotTransfer] {
        let emptied = members.owners.filter(members.isLeaving)
        let changesMasters = !emptied.isEmpty || heirs.contains(where: members.isAdded)
        guard request.measure != nil || request.namedNodes.isEmpty || changesMasters else { return [] }
        if request.measure == .memory,
            let master = examination.slotSizes.map(\.unmeasuredMasters.first) ?? heirs.first?.name
        {
            throw PlanningError(RebalanceObstacle.unmeasuredKeys(master))
        }
        let masters = heirs + emptied
        let balancer = SlotBalancer(
            masters.map(\.servedSlots),
            leaving: Set(heirs.count..<masters.count),
            by: request.measure ?? .slots,
            bytes: sizes.bytes
        )
        return balancer.transfers.map {
            SlotTransfer(source: masters[$0.from], target: masters[$0.to], slots: $0.slots)
        }
    }

    // MARK: - Obstacles

    /// Why the cluster is in no state for a rebalance; the slots of `resumed` may be open.
    private func obstacles(resuming resumed: [SlotTransfer]) -> [any Refusal] {
        // A node that misses a CLUSTER FORGET would introduce the removed node again.
        let silent = members.silent.filter { !$0.slots.isEmpty || !members.leaving.isEmpty || isRemoved($0) }
        guard silent.isEmpty else {
            return [RebalanceObstacle.silentMembers(silent.map { $0.endpoint?.description ?? $0.id.short })]
        }
        guard !heirs.isEmpty else { return [RebalanceObstacle.noMasterLeft] }
        return Gate(examination).obstacles(toPlannedWorkResuming: resumed.reduce(SlotSet()) { $0.union($1.slots) })
    }

    private func isRemoved(_ line: ClusterNode) -> Bool {
        line.endpoint.map { request.removed?.nodes.contains(NodeName($0)) == true } == true
    }

    /// Why a target can't take its slots: it has keys in them already, or lacks the memory at some point of the plan.
    private func obstacles(to transfers: [SlotTransfer]) -> [any Refusal] {
        heirs.compactMap { target -> (any Refusal)? in
            var (growth, peak) = (0, 0)
            for transfer in transfers {
                if transfer.source.name == target.name { growth -= sizes.bytes(in: transfer.slots) }
                guard transfer.target.name == target.name else { continue }
                let isImporting = target.view?.myself?.openSlots.isEmpty == false
                if !isImporting, target.hasStrayKeys(in: transfer.slots) {
                    return RebalanceObstacle.strayKeys(target.name)
                }
                growth = growth.plus(sizes.bytes(in: transfer.slots))
                peak = max(peak, growth)
            }
            if let shortage = target.memoryShortage(for: peak) { return shortage }
            let replicas =
                members.stayingReplicas(of: target) + enlargement.pairs.filter { $1.name == target.name }.map(\.replica)
            return ([target] + replicas).lazy.compactMap { node in
                deployment.headroom(of: node).flatMap {
                    $0 < peak ? RebalanceObstacle.hostTooSmall(node.name, needed: peak, free: $0) : nil
                }
            }.first
        }
    }
}

extension RepairStep {
    fileprivate var libraryName: String {
        if case .loadLibrary(.libraryCode(_, let name)) = action { name } else { "" }
    }
}
