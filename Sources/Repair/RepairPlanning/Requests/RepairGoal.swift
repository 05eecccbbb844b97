package import ClusterModel
import Deployment
import Diagnosis
package import Examination
import Gate
import Hosts

/// The part of a request's goal that no finding shows once the request has begun.
///
/// For example, the servers look healthy halfway through a ``RoleSwap``, and a setting looks repaired before it is
/// saved. The earlier steps determine only the desired state; a new scan determines the steps that lead there.
package struct RepairGoal: Sendable, Hashable {
    private static let origin = StepOrigin.request(.resume)

    /// The steps of all earlier runs, in order.
    private let recorded: [RecordedStep]

    /// For the undo of a drain: all nodes that the drain has leased.
    package internal(set) var drainedNodes: [NodeName] = []

    package init(after recorded: [RecordedStep] = []) { self.recorded = recorded }

    /// Whether an earlier run may have changed a running server.
    package var hasBegun: Bool {
        recorded.contains { $0.mayHaveRun && !$0.step.action.rewritesFile && $0.step.action != .saveCopy }
    }

    /// The server that the clients use, and that has to be the master again at the end of a ``RoleSwap``.
    package var master: NodeName? {
        let handBack = recorded.first { entry in
            guard case .switchOver = entry.step.action, !entry.step.origin.isRequest else { return false }
            return begunSteps(sharingFindingWith: entry.step).contains { $0.action != .saveCopy }
        }
        return handBack?.step.verification.checks.first { $0.kind == .isMaster }?.node
    }

    /// The servers and Sentinels of the handovers outside a cluster, which no longer list each other halfway through.
    package var handoverMembers: Set<NodeName> {
        Set(handovers.flatMap { [$0.step.node, $0.former] + $0.successors })
    }

    /// Whether the request reads or changes a file on a host that this examination can't access.
    package func needsRemoteShell(in examination: Examination) -> Bool {
        let needsConsent = !examination.commandLine.rewritesUnreadFiles
        return recorded.map(\.step).contains { step in
            let usesFiles =
                step.hostOperation != nil || step.parameters.fileRewrite.map { $0.wasRead || needsConsent } == true
            return usesFiles && !examination.hosts.canAccessHost(of: step.node)
        }
    }

    /// The master of an interrupted Sentinel handover that had no ``WriteFence``, and so may have lost writes.
    package var unfencedMaster: NodeName? {
        let handover = recorded.last { $0.mayHaveRun && $0.step.parameters.handover != nil }
        guard handover?.progress == .begun, let plan = handover?.step.parameters.handover else { return nil }
        return plan.fence == nil ? plan.master : nil
    }

    /// Whether the step only saves a state, and its latest attempt has succeeded.
    ///
    /// A planner repeats such a step if it can't read the file.
    func hasSaved(like step: RepairStep) -> Bool {
        // Before it saves appendonly, `set` repeats the running value in order to wait for the AOF.
        let keepsValue = step.origin == .request(.set) && step.undo == nil
        guard step.action.rewritesFile || step.isSentinelSetting || keepsValue || step.ordering.isBestEffort else {
            return false
        }
        return recorded.last { $0.step.isSameWork(as: step) }?.isComplete == true
    }

    /// Adds the steps that the goal needs to a plan that has passed the gate.
    func complete(_ plan: inout RepairPlan, in examination: Examination) {
        guard hasBegun else { return }
        var steps = plan.steps
        if plan.maintenance == nil, let handBack = handBack(in: examination) {
            // The other repairs would take the current roles for the intended ones.
            steps = handBack
            plan.advice = []
        }
        let migrations = migrations(in: examination)
        // The repair of an open slot might close the slot in the other direction.
        if !migrations.isEmpty { steps = [] }
        let ending = restoredSettings(in: examination) + savedFiles(in: examination) + pendingSaves(in: examination)
        let missing = ending.filter { step in !steps.contains { $0.isSameWork(as: step) } }
        steps = migrations + monitoredGroups(in: examination) + pendingEdits(in: examination) + steps + missing
        guard steps != plan.steps else { return }

        let advice = plan.advice
        plan.steps = steps
        plan.advice = []
        plan.next = nil
        plan = PlanReview(of: plan, in: examination).plan
        plan.advice = advice + plan.advice.filter { !advice.contains($0) }
    }

    // MARK: - Roles

    /// The planned failovers outside a cluster that may have begun.
    private var handovers: [(step: RepairStep, former: NodeName, successors: [NodeName])] {
        recorded.filter(\.mayHaveRun).map(\.step).compactMap { step in
            if let plan = step.parameters.handover { return (step, plan.master, plan.successors.keys.sorted()) }
            guard case .switchOver = step.action else { return nil }
            return (step, step.node, step.verification.checks.filter { $0.kind == .isMaster }.map(\.node))
        }
    }

    /// Set if both sides of an earlier handover accept writes, for example after a restart with an unsaved role.
    func twoMasters(in examination: Examination) -> UnmetGoal? {
        func isWritable(_ node: NodeName) -> Bool {
            examination.deployment.running(node).map { $0.isMaster && WriteFence(on: $0) == nil } == true
        }
        for handover in handovers where isWritable(handover.former) {
            if let successor = handover.successors.first(where: isWritable) {
                return .twoMasters(former: handover.former, successor: successor)
            }
        }
        return nil
    }

    /// The next steps towards making ``master`` the master again; nil if there are none now.
    private func handBack(in examination: Examination) -> [RepairStep]? {
        guard let master, examination.deployment.running(master)?.isReplica == true else { return nil }
        let loop = examination.diagnosis.unfilteredFindings.first {
            $0.usesProcedure(named: ChooseMaster.name) && $0.nodes.contains(master)
        }
        if let loop { return ChooseMaster().plan(loop, in: examination).options.first?.steps }
        return try? Maintenance.failback([master]).plan(in: examination, towards: self).steps
    }

    // MARK: - Other states

    /// The slots that the earlier runs were to move to each master, in the order of their plans.
    var slotDestinations: [(master: NodeID, slots: SlotSet)] {
        var destinations: [(master: NodeID, slots: SlotSet)] = []
        for move in recorded.compactMap(\.step.move) where move.kind == .slots {
            destinations = destinations.map { ($0.master, $0.slots.subtracting(move.slots)) }
            if let index = destinations.firstIndex(where: { $0.master == move.target.id }) {
                destinations[index].slots.formUnion(move.slots)
            } else {
                destinations.append((move.target.id, move.slots))
            }
        }
        return destinations
    }

    /// The saves of migrated keys that an earlier run did not get to.
    func pendingSaves(in examination: Examination) -> [RepairStep] {
        let receivers = Set(recorded.filter(\.mayHaveRun).compactMap(\.step.move?.target.node))
        return unfinished.map(\.step).filter {
            $0.action == .saveKeys && receivers.contains($0.node) && examination.deployment.running($0.node) != nil
        }.map { .saveKeys(on: $0.node, origin: Self.origin, in: examination.language) }
    }

    /// The masters whose last migration was cut short, so that their replicas may lack its keys.
    var unconfirmedReceivers: [NodeName] {
        let moves = recorded.filter { $0.mayHaveRun && $0.step.move != nil }.grouped { $0.step.move?.target.node }
        return moves.compactMap(\.last).filter { !$0.hasRun }.compactMap(\.step.move?.target.node)
    }

    /// Whether an earlier run has planned this step, and has not completed it.
    func isUnfinished(_ step: RepairStep) -> Bool { unfinished.contains { $0.step.isSameWork(as: step) } }

    /// Whether a plan goes on with the work of the earlier runs, apart from saving files.
    package func isContinued(by plan: RepairPlan) -> Bool {
        let findings = Set(recorded.flatMap(\.step.findings))
        let work = plan.steps.filter { !$0.action.rewritesFile && !$0.ordering.isBestEffort }
        // The steps that the goal adds have the origin of a request.
        return work.isEmpty || work.contains { $0.origin.isRequest || !findings.isDisjoint(with: $0.findings) }
    }

    /// The slot migrations of the repairs that were cut short, while their slots are still with their two masters.
    ///
    /// The finding of a rebalance disappears before its last migration.
    private func migrations(in examination: Examination) -> [RepairStep] {
        let deployment = examination.deployment
        let begun = Set(recorded.filter { $0.mayHaveRun && $0.step.move != nil }.flatMap(\.step.findings))
        return unfinished.map(\.step).filter { !begun.isDisjoint(with: $0.findings) }.compactMap { step in
            guard let move = step.move, move.kind == .slots,
                let source = deployment.running(move.source.node)?.view?.myself,
                let target = deployment.running(move.target.node)?.view?.myself,
                move.slots.subtracting(source.slots.union(target.slots)).isEmpty
            else { return nil }
            let hasOpenSlot = (source.openSlots + target.openSlots).contains { move.slots.contains($0.slot) }
            guard hasOpenSlot || !source.slots.intersection(move.slots).isEmpty else { return nil }
            var migration = goalStep(like: step)
            migration.verification.checks = step.verification.checks.filter { deployment.running($0.node) != nil }
            return migration
        }
    }

    /// The groups that a Sentinel was told to remove, in order to monitor them at another address.
    private func monitoredGroups(in examination: Examination) -> [RepairStep] {
        unfinished.map(\.step).compactMap { step in
            guard let sentinel = examination.deployment.running(step.node), sentinel.isSentinel else { return nil }
            let removed = begunSteps(sharingFindingWith: step).filter { $0.node == step.node }.map(\.action)
            switch step.action {
            case .sentinelMonitor(let group, _, _) where sentinel.monitoredGroups.contains { $0.master.name == group }:
                return nil
            case .sentinelMonitor(let group, _, _), .sentinelSet(let group, _, _), .sentinelReset(let group):
                return removed.contains(.sentinelRemove(group: group)) ? goalStep(like: step) : nil
            default: return nil
            }
        }
    }

    /// The settings that still have a value which the repair needed only for a while.
    private func restoredSettings(in examination: Examination) -> [RepairStep] {
        unfinished.map(\.step).compactMap { step in
            guard let name = step.setting, let running = examination.deployment.running(step.node)?[name] else {
                return nil
            }
            let temporary = Action.set(name, .text(running))
            let isTemporary = begunSteps(sharingFindingWith: step).contains {
                $0.node == step.node && $0.action == temporary
            }
            return isTemporary && step.action != temporary ? goalStep(like: step) : nil
        }
    }

    /// The edits of config files that a Sentinel handover has moved into backups.
    private func pendingEdits(in examination: Examination) -> [RepairStep] {
        // Until the failover has ended, a Sentinel may rewrite the files again.
        let guards = examination.deployment.copies.sentinels.map(\.runsNoFailover)
        guard examination.fencedServer == nil, examination.deployment.replacedMasters.isEmpty else { return [] }
        return recorded.filter { $0.progress != .verified }.flatMap { entry -> [RepairStep] in
            let files = entry.step.parameters.handover?.editedFiles ?? [:]
            return files.sorted { $0.key < $1.key }.compactMap { node, path in
                let action = Action.onHost(.putBackEdits(file: path, suffix: entry.backupSuffix))
                if recorded.contains(where: { $0.isComplete && $0.step.node == node && $0.step.action == action }) {
                    return nil
                }
                var step = goalStep(action, on: node, title: "put the pending edits back, and save the current role")
                step.guards = guards
                return step
            }
        }
    }

    /// The files of the servers whose settings or roles have changed.
    private func savedFiles(in examination: Examination) -> [RepairStep] {
        unfinished.map(\.step).compactMap { step in
            // The removal of a fence saves the file.
            guard let server = examination.deployment.running(step.node), WriteFence(on: server) == nil else {
                return nil
            }
            let hasChanged = begunSteps(sharingFindingWith: step).contains {
                $0.node == step.node || $0.action.scope.contains(.roles)
            }
            guard hasChanged else { return nil }
            if step.action.rewritesFile { return isSaved(step, in: examination) ? nil : goalStep(like: step) }
            guard step.edit?.edit == .startAsMaster, server.isMaster else { return nil }
            if examination.hosts.canAccessHost(of: step.node) {
                return SavedRoles(examination.deployment).isSaved(step.node) ? nil : goalStep(like: step)
            }
            var rewrite = goalStep(.rewriteConfig, on: step.node, title: step.title)
            rewrite.parameters.fileRewrite = FileRewrite(changes: [.role])
            return hasSaved(like: rewrite) ? nil : rewrite
        }
    }

    /// Whether the file is known to have the entries that a save was planned for.
    private func isSaved(_ save: RepairStep, in examination: Examination) -> Bool {
        let files = examination.deployment.files
        guard let entries = save.parameters.fileRewrite?.changes, !entries.isEmpty, !entries.contains(.role) else {
            return false
        }
        return files.hasReadFile(of: save.node, for: save.action.savedFile)
            && files.hasPersisted(entries, on: save.node, for: save.action.savedFile)
    }

    // MARK: - The earlier steps

    /// The latest attempt of each step, unless that attempt is complete.
    private var unfinished: [RecordedStep] {
        let attempts = recorded.grouped { [CommandWord.text($0.step.node.text)] + $0.step.command }
        return attempts.compactMap { attempts in
            guard var latest = attempts.last, !latest.isComplete else { return nil }
            if attempts.contains(where: \.mayHaveRun) { latest.progress = .begun }
            return latest
        }
    }

    /// The steps that may have run, and that serve the same finding as any attempt of this step.
    private func begunSteps(sharingFindingWith step: RepairStep) -> [RepairStep] {
        let findings = Set(recorded.map(\.step).filter { $0.isSameWork(as: step) }.flatMap(\.findings))
        return recorded.filter { $0.mayHaveRun && !findings.isDisjoint(with: $0.step.findings) }.map(\.step)
    }

    private func goalStep(like earlier: RepairStep) -> RepairStep {
        var step = goalStep(earlier.action, on: earlier.node, title: earlier.title)
        step.parameters.fileRewrite = earlier.parameters.fileRewrite
        step.parameters.isPlannedMove = earlier.parameters.isPlannedMove
        step.undo = earlier.undo
        return step
    }

    private func goalStep(_ action: Action, on node: NodeName, title: String) -> RepairStep {
        RepairStep(request: Self.origin, on: node, title: title, action: action)
    }
}
