package import ClusterModel
import Deployment
import Examination
import Gate
import Platform
package import RepairPlanning
import RuleFormat

/// Runs one step at a time, and undoes a step that has done harm.
///
/// ``StepPreconditions`` decides whether the step may run, ``ActionRunner`` carries out its action, and
/// ``StepVerifier`` and ``VitalSignsMonitor`` check the result.
package struct RepairExecutor: Sendable {
    /// Progress events.
    package enum Event: Sendable {
        case done(number: Int, RepairStep, elapsed: Duration, checks: [Condition])
        case failed(number: Int, RepairStep, reason: RepairError, wasRun: Bool)
        /// The step is skipped because it is no longer needed, for example because its finding is resolved.
        case dropped(number: Int, RepairStep)
        /// The step is skipped because the plan for its finding has changed; the next round has the new one.
        case replanned(number: Int, RepairStep)
        /// The step is skipped because the operator has not consented to the rewrite of an unread file.
        case notSaved(number: Int, RepairStep)
        case saved(number: Int, SavedBackup)
        /// The plan goes on, but the request can't end with success.
        case shortfall(Shortfall)
        /// The step has stopped, and can be finished with this command-line option.
        case needsOption(RepairOptions.Name)
        /// Progress of a long step.
        case progress(number: Int, RepairStep, String)
        /// All steps are done, but this replica has not finished connecting.
        case linkPending(replica: NodeName)
    }

    /// The result of a step.
    enum Outcome: Sendable {
        case done
        /// Rejected or undone with no side effects: other findings can still be repaired.
        case failedCleanly
        /// Nothing more may run until a person has checked.
        case stopped

        init(after failure: RepairError) {
            self = failure.mayHaveSideEffects ? .stopped : .failedCleanly
        }
    }

    /// A replica may try to connect only once a second, and a full sync starts after five more seconds.
    private static let linkTimeout: Duration = .seconds(10)

    private let connections: RepairConnections
    private let journal: Journal
    private let options: RepairOptions
    private let gate: LiveGate
    private let backups: StepBackups
    private let preconditions: StepPreconditions
    private let runner: ActionRunner
    private let verifier: StepVerifier
    private let vitalSigns: VitalSignsMonitor
    private let unsavedKeys = UnsavedKeys()

    private var clock: any MonotonicClock { connections.clock }

    init(connections: RepairConnections, examination: Examination, journal: Journal, options: RepairOptions) {
        self.connections = connections
        self.journal = journal
        self.options = options
        vitalSigns = VitalSignsMonitor(connections: connections, examination: examination)
        gate = LiveGate(connections: connections, examination: examination)
        backups = StepBackups(connections: connections, examination: examination, journal: journal)
        preconditions = StepPreconditions(
            connections: connections,
            gate: gate,
            backups: backups,
            replicaSearch: ReplicaSearch(connections: connections, examination: examination),
            journal: journal,
            options: options
        )
        runner = ActionRunner(connections: connections, journal: journal, options: options)
        verifier = StepVerifier(connections: connections)
    }

    // MARK: - Between the steps

    /// Records the baseline of the vital signs; call it before the first step.
    func begin() async { await vitalSigns.recordBaseline() }

    /// Switches to a newer scan, in which passwords and datasets may have changed.
    func use(_ examination: Examination) async {
        await connections.use(examination.vault)
        await gate.use(examination)
    }

    /// Waits briefly for replicas to connect.
    ///
    /// A link that takes longer is reported, but is not a failure: a large sync takes minutes.
    func awaitLinks(of replicas: [NodeName], report: RepairRun.Report) async {
        let deadline = clock.now + Self.linkTimeout
        for replica in replicas {
            let linkIsUp = Condition(replica, kind: .linkUp)
            let failure = await connections.conditions.failure(waitingFor: linkIsUp, within: deadline - clock.now)
            if failure != nil { report(.linkPending(replica: replica)) }
        }
    }

    /// Records that all steps of the round have run, and closes the connections.
    func finish() async throws {
        try journal.append(journal.entry(.finished))
        await close()
    }

    func close() async { await connections.close() }

    // MARK: - Running a step

    /// Runs a step if its preconditions hold, verifies it, and reports the result.
    ///
    /// - Parameter mayLoseData: whether the operator has confirmed the step as destructive.
    /// - Throws: `JournalError`; the failure of the step itself is an outcome.
    func run(_ step: RepairStep, number: Int, mayLoseData: Bool, report: @escaping RepairRun.Report) async throws
        -> Outcome
    {
        if case .clearFile = step.action, unsavedKeys.exist {
            try journal.append(.dropped, for: step, number: number)
            report(.shortfall(.keptFile(step.node)))
            return .done
        }
        let report = unsavedKeys.observing(report)
        let started = clock.now
        var step = step
        var changedEntries: [ConfigEntry] = []
        switch await preconditions.decideOnRewrite(by: step) {
        case .proceed(let entries):
            changedEntries = entries
        case .skip:
            try journal.append(.dropped, for: step, number: number)
            report(.dropped(number: number, step))
            return .done
        case .refuse(let reason):
            report(.failed(number: number, step, reason: reason, wasRun: false))
            return .failedCleanly
        }

        // A server that rewrites a file may change its mode, so the modes are restored after the action.
        let fileModes = await gate.fileModes(before: step.action, on: step.node)
        if step.action.rewritesFile, !fileModes.isComplete, !options.rewritesUnreadFiles {
            // The journal keeps the step as not run, so that `--resume` plans it again.
            report(.notSaved(number: number, step))
            return .done
        }
        fileModes.warnOfFailures()
        if step.action.rewritesFile, step.parameters.fileRewrite?.writes == nil, await fileModes.wouldBeWidened() {
            // Restoring the mode would leave a moment in which any user can open the file.
            step.parameters.fileRewrite = step.parameters.fileRewrite ?? .nothing
            step.parameters.fileRewrite?.writes = changedEntries
        }
        let savesUnreadFile = step.action.rewritesFile && !fileModes.isComplete
        let saveMarks = savesUnreadFile ? await SaveMarks(of: step.node, connections: connections) : nil
        let effect: ActionRunner.Effect
        switch try await reachGoal(
            of: step,
            number: number,
            mayLoseData: mayLoseData,
            restoring: fileModes,
            report: report
        ) {
        case .success(let result):
            effect = result
            await saveMarks?.record(step.action)
        case .failure(let failure) where step.ordering.isBestEffort && !Task.isCancelled:
            try journal.append(.dropped, for: step, number: number, detail: failure.description)
            report(.shortfall(.skipped(step, cause: failure)))
            return .done
        case .failure(let failure):
            if let edits = pendingEdits(of: step, number: number) {
                await edits.abandon(mayHaveFailedOver: failure.mayHaveSideEffects)
            }
            report(.failed(number: number, step, reason: failure, wasRun: false))
            return Outcome(after: failure)
        }

        let failure = try await verify(step, number: number, effect: effect)
        await backups.records.forgetPromoted(by: step, connections: connections)
        // While the checks wait, Sentinels save their files again, and make the other replicas rewrite theirs.
        if !step.action.rewritesFile { await fileModes.restore() }
        if let failure {
            report(.failed(number: number, step, reason: failure, wasRun: true))
            return Outcome(after: failure)
        }
        // An interruption cuts the waits of the checks short.
        if !Task.isCancelled { try journal.append(.verified, for: step, number: number) }
        report(.done(number: number, step, elapsed: clock.now - started, checks: step.verification.checks))
        return .done
    }

    /// Attempts a step; it also succeeds if the servers have reached its goal by other means.
    private func reachGoal(
        of step: RepairStep,
        number: Int,
        mayLoseData: Bool,
        restoring fileModes: FileModes,
        report: @escaping RepairRun.Report
    ) async throws -> Result<ActionRunner.Effect, RepairError> {
        // A second failover would change the master again.
        if step.action.replacesMaster, await isGoalReached(of: step) {
            try journal.append(.done, for: step, number: number)
            return .success(ActionRunner.Effect())
        }
        let result: Result<ActionRunner.Effect, RepairError>
        do {
            result = try await attempt(step, number: number, mayLoseData: mayLoseData, report: report)
        } catch {
            // The journal may have failed after the server rewrote its file.
            await fileModes.restore()
            throw error
        }
        await fileModes.restore()
        if case .failure(let failure) = result, !failure.mayHaveSideEffects, await isGoalReached(of: step) {
            try journal.append(.done, for: step, number: number)
            return .success(ActionRunner.Effect())
        }
        return result
    }

    private func isGoalReached(of step: RepairStep) async -> Bool {
        await connections.conditions.areConfirmed(step.postconditions)
    }

    /// Checks the preconditions of a step, and carries out its action while any replaced master is paused.
    private func attempt(_ step: RepairStep, number: Int, mayLoseData: Bool, report: @escaping RepairRun.Report)
        async throws -> Result<ActionRunner.Effect, RepairError>
    {
        let pause: WritePause?
        do throws(RepairError) {
            pause = try await preconditions.prepare(step, number: number, isLossConfirmed: mayLoseData, report: report)
        } catch {
            return .failure(error)
        }
        if let move = step.move { await vitalSigns.extendBaseline(for: move) }
        var result = try await runner.run(step, number: number, report: report)
        if case .success = result {
            await gate.apply(step.action, on: step.node)
            if let pause, let failure = await pause.awaitDemotion() { result = .failure(failure) }
        }
        if let pause { await pause.resumeWrites() }
        return result
    }

    // MARK: - After a step

    /// Puts pending edits back, verifies a step that has run, and undoes the step if it has made the cluster worse.
    ///
    /// - Returns: the error to report; nil if all is well.
    private func verify(_ step: RepairStep, number: Int, effect: ActionRunner.Effect) async throws -> RepairError? {
        if let edits = pendingEdits(of: step, number: number), let failure = await edits.putBack() { return failure }
        if let failedCheck = await verifier.failedCheck(of: step),
            let failure = try await handle(failedCheck, of: step, number: number)
        {
            return failure
        }
        let regressions = await vitalSigns.regressions(
            after: step.action,
            isRisky: step.risk > .safe,
            except: step.expectedRegressions,
            merged: effect.mergedKeys
        )
        if regressions.isEmpty { return nil }
        try journal.append(.harmful, for: step, number: number)
        return .rolledBack(.harm(regressions), try await rollBack(step, number: number))
    }

    /// Reverts a stalled failover, a MEET that produced no link, a masterauth that does not work, or an altered value.
    ///
    /// - Returns: the error to report, which includes the result of any undo; nil if a failover has succeeded after all.
    private func handle(_ failedCheck: CheckError, of step: RepairStep, number: Int) async throws -> RepairError? {
        switch await FailoverAbort(of: step, connections: connections)?.run() {
        case .promoted?: return await verifier.failedCheck(of: step).map(RepairError.check)
        case .failed(let rollback)?: return .rolledBack(failedCheck, rollback)
        case .notStalled?, nil: break
        }
        // A sync that has started proves that the password works, however long the sync takes.
        let isSyncing = await verifier.isReceivingSync(step.node)
        let passwordWorks = isSyncing && step.setting == "masterauth"
        let needsRollback = step.isUndoneIfCheckFails && !passwordWorks
        guard needsRollback, step.undo != nil, !Task.isCancelled else { return .check(failedCheck) }
        return .rolledBack(failedCheck, try await rollBack(step, number: number))
    }

    /// Reverts a step at once, while the passwords from before the step are still in memory.
    private func rollBack(_ step: RepairStep, number: Int) async throws -> Rollback {
        let undoSteps = step.inverse(backupSuffix: journal.backupSuffix(step: number))
        // A second rewrite can't bring the old file back; it would save the same running values.
        if undoSteps.isEmpty || step.action.rewritesFile { return .impossible }
        do throws(RepairError) {
            for undo in undoSteps { try await preconditions.checkRollback(by: undo) }
            for undo in undoSteps {
                try await runner.revert(by: undo)
                await gate.apply(undo.action, on: undo.node)
            }
        } catch {
            return .failed(cause: error)
        }
        try journal.append(.undone, for: step, number: number)
        return .undone
    }

    /// The edited config files that the step makes a Sentinel overwrite; nil if there are none.
    private func pendingEdits(of step: RepairStep, number: Int) -> PendingEdits? {
        PendingEdits(of: step, backupSuffix: journal.backupSuffix(step: number), connections: connections)
    }
}
