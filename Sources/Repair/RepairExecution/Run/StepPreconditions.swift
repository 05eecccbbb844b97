import Deployment
import Gate
import Platform
import RepairPlanning
import RuleFormat

/// Decides right before a step whether it may still run, and makes the backups and the pause that it needs.
///
/// The plan has passed `PlanReview`, but the servers may have changed since the scan. So this type queries them again,
/// and refuses the step for these reasons, in this order:
/// 1. The step rewrites a file, and would erase edits that the plan does not permit, or the file is now unreadable.
/// 2. A guard does not hold. A guard is a condition on which the step was planned, such as the old value of a setting.
/// 3. The step would start a binary of the wrong version, or make a node forget the owner of some slots.
/// 4. The `Gate` refuses the step. The checks are those of planning, but ``LiveGate`` gives them new replies.
/// 5. The gate finds the step destructive, and the operator has confirmed only a lower risk.
/// 6. The step starts a master for which a replica is waiting whose data has not been compared.
/// 7. A backup fails, or a master that is to be replaced can't be paused for long enough.
///
/// The command of a refused step is not sent. The step is reported as failed, and ``RepairRun`` skips the remaining
/// steps of its findings, unless the next step is a fallback. The repairs of other findings continue. As an exception,
/// a step whose goal the servers have reached by other means counts as done.
///
/// Some steps never get here: ``RepairRun`` drops a step that a rescan has made obsolete, and fails a step whose node
/// did not respond to the rescan.
struct StepPreconditions: Sendable {
    enum RewriteDecision {
        /// The entries are those that the rewrite has to save.
        case proceed([ConfigEntry])
        /// The file already has the changes of the repair, and a rewrite would only erase other edits.
        case skip
        case refuse(RepairError)
    }

    let connections: RepairConnections
    let gate: LiveGate
    let backups: StepBackups
    let replicaSearch: ReplicaSearch
    let journal: Journal
    let options: RepairOptions
    let backedUp = BackedUpDatasets()

    /// Compares the file that CONFIG REWRITE or ACL SAVE would replace with its server; any other step may proceed.
    func decideOnRewrite(by step: RepairStep) async -> RewriteDecision {
        guard step.action.rewritesFile else { return .proceed([]) }
        // A step for which the plan has recorded no changes may change nothing in the file.
        let permittedChanges = step.parameters.fileRewrite ?? .nothing
        do throws(RepairError) {
            let entries = try await gate.entriesToSave(by: step.action, on: step.node, planned: permittedChanges)
            return entries.map(RewriteDecision.proceed) ?? .skip
        } catch {
            return .refuse(error)
        }
    }

    /// Checks a step, backs up what it endangers, and pauses the master that it replaces; throws if it must not run.
    ///
    /// - Parameter isLossConfirmed: whether the operator has confirmed the step as destructive.
    /// - Returns: the pause, which the caller must end after the step; nil if the step runs without a pause.
    func prepare(_ step: RepairStep, number: Int, isLossConfirmed: Bool, report: RepairRun.Report)
        async throws(RepairError) -> WritePause?
    {
        try await checkGuards(of: step)
        let backupSuffix = journal.backupSuffix(step: number)
        if let pendingEdits = PendingEdits(of: step, backupSuffix: backupSuffix, connections: connections) {
            try await pendingEdits.backUp()
        }
        let verdict = try await checkGate(for: step, isLossConfirmed: isLossConfirmed)
        if case .start(let server)? = step.hostOperation {
            do {
                try await replicaSearch.requireOnlyKnownReplicas(of: step.node, startedBy: server)
            } catch {
                guard case .step(.replicasNotSought) = error else { throw error }
                try proceed(without: error, report: report)
            }
        }
        // Back up before the pause, so that clients wait for a second backup only if they have written since.
        try await backUpDatasets(in: verdict, for: step, number: number, during: nil, report: report)
        if !verdict.datasetsToBackUp.isEmpty {
            // A backup can take minutes, so the guards may no longer hold. Two actions begin with their own checks:
            // a step that is only a backup checks its guards, and a migration queries its source and its target.
            let actionChecksServers = step.action == .saveCopy || step.move != nil
            if !actionChecksServers { try await checkGuards(of: step) }
        }

        guard let plannedPause = verdict.pause else { return nil }
        let pause: WritePause
        do {
            pause = try await WritePause.begin(plannedPause, connections: connections)
        } catch {
            try proceed(without: error, report: report)
            return nil
        }
        do throws(RepairError) {
            // Clients may have written until the pause began.
            let finalVerdict = try await checkGate(for: step, isLossConfirmed: isLossConfirmed)
            try await backUpDatasets(in: finalVerdict, for: step, number: number, during: pause, report: report)
            try await pause.confirm()
        } catch {
            await pause.resumeWrites()
            throw error
        }
        return pause
    }

    /// Throws if the immediate undo of a failed step must not run: a guard fails, it is refused, or it may lose data.
    ///
    /// Nobody has confirmed the undo. It may still turn persistence off, which loses no data before the next restart.
    func checkRollback(by undo: RepairStep) async throws(RepairError) {
        try await checkGuards(of: undo)
        let verdict = await gate.evaluate(undo)
        let isRefused = verdict.refusal != nil
        let mayLoseDataNow = verdict.risk == .destructive && !verdict.onlyEndsPersistence
        if isRefused || mayLoseDataNow { throw .undo(.mayLoseData(verdict)) }
    }

    /// Throws if the step's reason no longer holds, if its binary is wrong, or if it would leave slots without an owner.
    private func checkGuards(of step: RepairStep) async throws(RepairError) {
        for condition in step.guards {
            guard try await connections.conditions.holds(condition) else { throw .step(.guardFailed(condition)) }
        }
        if case .start(let server)? = step.hostOperation {
            try await connections.requireBinary(of: server, at: step.node)
        }
        if case .forget(let id) = step.action {
            try await gate.requireNoSlots(of: id, at: step.node, successor: step.parameters.newSlotOwner)
        }
    }

    /// Returns the gate's current verdict; throws if it is a refusal, or a loss of data that is not confirmed.
    private func checkGate(for step: RepairStep, isLossConfirmed: Bool) async throws(RepairError) -> Gate.Verdict {
        let verdict = await gate.evaluate(step)
        if let refusal = verdict.refusal { throw .step(.refusedByGate(refusal)) }
        guard verdict.risk < .destructive || isLossConfirmed else { throw .step(.riskNotConfirmed(verdict)) }
        return verdict
    }

    /// Throws the failure of a safeguard; no plan can foresee it, so `--allow destructive` alone lets the step run.
    private func proceed(without failedSafeguard: RepairError, report: RepairRun.Report) throws(RepairError) {
        guard options.allowsDestructive else {
            report(.needsOption(.allowDestructive))
            throw failedSafeguard
        }
        Warnings.report(failedSafeguard.description)
    }

    /// Backs up the datasets that the verdict names, except those that have not changed since an earlier backup.
    private func backUpDatasets(
        in verdict: Gate.Verdict,
        for step: RepairStep,
        number: Int,
        during pause: WritePause?,
        report: RepairRun.Report
    ) async throws(RepairError) {
        var datasets = verdict.datasetsToBackUp
        if step.parameters.backsUpDataFiles { datasets = datasets.map(\.onDisk) }
        for dataset in datasets where !backedUp.contains(dataset) {
            let backup = try await backups.save(dataset, under: verdict, for: step, number: number, during: pause)
            report(.saved(number: number, backup))
            backedUp.insert(dataset)
        }
    }
}
