package import ClusterModel
import Derivations
import Examination
import Facts
import Foundation
import Localization
import Nodes
import Platform
import RESP
package import RepairPlanning
import RuleFormat
import Synchronization

/// What the operator has permitted beyond the steps of the plan.
package struct RepairOptions: Sendable {
    /// An option as it is written on the command line.
    package enum Name: String, Sendable {
        case allowDestructive = "--allow destructive"
        case keepBoth = "--keep-both"
    }

    /// `--allow destructive`: deleted keys may come back even where the plan could not foresee it.
    package var allowsDestructive = false
    /// `--keep-both`: if both sides of a migration have a key, the copy that clients don't read is renamed.
    package var keepsDuplicates = false

    package init() {}
}

/// Runs one step at a time: checks its guards, journals it, executes it, and verifies the cluster's health.
package struct RepairExecutor: Sendable {
    /// Progress events.
    package enum Event: Sendable {
        case done(number: Int, RepairStep, elapsed: Duration, checks: [Condition])
        case failed(number: Int, RepairStep, reason: RepairError, wasRun: Bool)
        /// The step is skipped because its finding is resolved.
        case dropped(number: Int, RepairStep)
        /// The step is skipped because the plan for its finding has changed; the next round has the new one.
        case replanned(number: Int, RepairStep)
        case saved(number: Int, SavedBackup)
        /// A migration has stopped at duplicate keys, and can be finished with this command-line option.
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
    }

    /// How long MEET and a coordinated failover are repeated.
    ///
    /// A forgotten ID is banned for a minute. A Redis replica starts at most one election in four node timeouts.
    private static let retryTimeout: Duration = .seconds(90)

    private let connections: RepairConnections
    private let vitalSigns: VitalSignsMonitor
    private let gate: LiveGate
    private let journal: Journal
    private let backups: StepBackups
    private let saved = BackedUpDatasets()
    private let options: RepairOptions

    init(connections: RepairConnections, examination: Examination, journal: Journal, options: RepairOptions) {
        self.connections = connections
        self.options = options
        vitalSigns = VitalSignsMonitor(connections: connections, examination: examination)
        gate = LiveGate(connections: connections, examination: examination)
        self.journal = journal
        backups = StepBackups(connections: connections, examination: examination, journal: journal)
    }

    /// Records the baseline of the vital signs; call it before the first step.
    func begin() async { await vitalSigns.recordBaseline() }

    /// Switches to a newer scan, in which passwords and datasets may have changed.
    func use(_ examination: Examination) async {
        await connections.use(examination.vault)
        await gate.use(examination)
    }

    /// Gives replicas ten seconds to connect: they may retry only once a second, and a full sync starts after five more.
    ///
    /// A link that takes longer is reported, but is not a failure: a large sync takes minutes.
    func awaitLinks(of replicas: [NodeName], report: (Event) -> Void) async {
        let deadline = connections.clock.now + .seconds(10)
        for replica in replicas {
            let failure = await connections.failure(
                waitingFor: Condition(replica, kind: .linkUp),
                within: deadline - connections.clock.now
            )
            if failure != nil { report(.linkPending(replica: replica)) }
        }
    }

    func finish() async throws {
        try journal.append(journal.entry(.finished))
        await close()
    }

    func close() async { await connections.close() }

    func drop(_ step: RepairStep, number: Int) throws {
        try journal.append(entry(.dropped, step: step, number: number))
    }

    /// - Parameter mayLose: whether the operator confirmed the step as destructive.
    func run(
        _ step: RepairStep,
        number: Int,
        mayLose: Bool,
        report: @escaping @Sendable (Event) -> Void
    ) async throws -> Outcome {
        let started = connections.clock.now
        if step.action.rewritesFile {
            do {
                guard
                    try await gate.permitsRewrite(
                        by: step.action,
                        on: step.node,
                        planned: step.parameters.fileRewrite ?? .nothing
                    )
                else {
                    try drop(step, number: number)
                    report(.dropped(number: number, step))
                    return .done
                }
            } catch let error as RepairError {
                report(.failed(number: number, step, reason: error, wasRun: false))
                return .failedCleanly
            }
        }
        var merged = 0
        let fileModes = await gate.fileModes(before: step.action, on: step.node)
        // A second failover would change the master again.
        if step.action.replacesMaster, await holds(step.postconditions) {
            try journal.append(entry(.done, step: step, number: number))
        } else {
            let result = try await attempt(step, number: number, mayLose: mayLose, report: report)
            await fileModes.restore()
            switch result {
            case .success(let count): merged = count
            case .failure(let failure):
                guard !failure.mayHaveSideEffects, await holds(step.postconditions) else {
                    await pendingEdits(of: step, number: number)?.abandon(mayHaveFailedOver: failure.mayHaveSideEffects)
                    report(.failed(number: number, step, reason: failure, wasRun: false))
                    return failure.mayHaveSideEffects ? .stopped : .failedCleanly
                }
                try journal.append(entry(.done, step: step, number: number))
            }
        }
        let failure = try await failure(after: step, number: number, merged: merged)
        await backups.records.forgetPromoted(by: step, connections: connections)
        // A Sentinel makes the other replicas rewrite their files while the checks wait.
        if case .sentinelFailover = step.action { await fileModes.restore() }
        if let failure {
            report(.failed(number: number, step, reason: failure, wasRun: true))
            return failure.mayHaveSideEffects ? .stopped : .failedCleanly
        }
        // An interruption cuts the waits of the checks short.
        if !Task.isCancelled { try journal.append(entry(.verified, step: step, number: number)) }
        report(.done(number: number, step, elapsed: connections.clock.now - started, checks: step.verification.checks))
        return .done
    }

    /// Checks the guards and the gate, then runs the step; the result is that of `execute`.
    private func attempt(
        _ step: RepairStep,
        number: Int,
        mayLose: Bool,
        report: @escaping @Sendable (Event) -> Void
    )
        async throws -> Result<Int, RepairError>
    {
        var pause: WritePause?
        do throws(RepairError) {
            try await checkGuards(of: step)
            try await pendingEdits(of: step, number: number)?.backUp()
            // Back up before the pause too, so that clients wait for a second backup only if they have written since.
            let verdict = try await checkGate(step, number: number, mayLose: mayLose, during: nil, report: report)
            // A backup can take minutes.
            let hasSaved = !verdict.datasetsToBackUp.isEmpty && step.action != .saveCopy
            if hasSaved, step.move == nil { try await checkGuards(of: step) }
            if let planned = verdict.pause { pause = await WritePause.begin(planned, connections: connections) }
            if let pause {
                try await checkGate(step, number: number, mayLose: mayLose, during: pause, report: report)
                try await pause.confirm()
            }
        } catch {
            await pause?.resumeWrites()
            return .failure(error)
        }
        var result = try await execute(step, number: number, report: report)
        if case .success = result {
            await gate.apply(step.action, on: step.node)
            if let failure = await pause?.awaitDemotion() { result = .failure(failure) }
        }
        await pause?.resumeWrites()
        return result
    }

    /// Throws if the step's reason no longer holds, if its binary is wrong, or if it would leave slots without an owner.
    private func checkGuards(of step: RepairStep) async throws(RepairError) {
        for condition in step.guards where try await !connections.holds(condition) {
            throw .step(.guardFailed(condition))
        }
        if case .start(let server)? = step.hostOperation {
            try await connections.requireBinary(of: server, at: step.node)
        }
        if case .forget(let id) = step.action {
            try await gate.requireNoSlots(of: id, at: step.node, successor: step.parameters.newSlotOwner)
        }
    }

    /// Consults the gate, and backs up the datasets that the step endangers; throws if the step must not run.
    @discardableResult
    private func checkGate(
        _ step: RepairStep,
        number: Int,
        mayLose: Bool,
        during pause: WritePause?,
        report: @Sendable (Event) -> Void
    ) async throws(RepairError) -> Gate.Verdict {
        let verdict = await gate.evaluate(step)
        if let refusal = verdict.refusal { throw .step(.refusedByGate(refusal)) }
        let mayRestoreDeletedKeys = verdict.endangered.isEmpty && step.move != nil
        if verdict.risk == .destructive, !mayLose, !(options.allowsDestructive && mayRestoreDeletedKeys) {
            if mayRestoreDeletedKeys { report(.needsOption(.allowDestructive)) }
            throw .step(.riskNotConfirmed(verdict))
        }
        let datasets =
            step.parameters.backsUpDataFiles ? verdict.datasetsToBackUp.map(\.onDisk) : verdict.datasetsToBackUp
        for copy in datasets where !saved.contains(copy) {
            let backup = try await backups.save(
                copy,
                loss: verdict.loss(of: copy),
                for: step,
                number: number,
                during: pause
            )
            report(.saved(number: number, backup))
            saved.insert(copy)
        }
        return verdict
    }

    /// Verifies a step that has run, and returns nil if all is well.
    ///
    /// The step is undone if it did harm, was a MEET that produced no link, or gave a replica a password that doesn't
    /// work.
    private func failure(after step: RepairStep, number: Int, merged: Int) async throws -> RepairError? {
        if let failure = await pendingEdits(of: step, number: number)?.putBack() { return failure }
        if let failure = await failedCheck(step) {
            if await abortStalledFailover(step) { return .rolledBack(failure, .failoverAborted(master: step.node)) }
            // A sync that has started proves that the password works, however long the sync takes.
            let info = try? await connections.send(RESPCommand("INFO", "replication"), to: step.node).string
            let isProved = !step.isMeet && info.flatMap { ReplicationInfo(InfoText($0)) }?.isReceivingSync == true
            guard step.isUndoneIfCheckFails, !isProved, step.undo != nil, !Task.isCancelled else {
                return .check(failure)
            }
            return .rolledBack(failure, try await rollBack(step, number: number))
        }
        let regressions = await vitalSigns.regressions(
            after: step.action,
            isRisky: step.risk > .safe,
            except: step.expectedRegressions,
            merged: merged
        )
        if regressions.isEmpty { return nil }
        try journal.append(entry(.harmful, step: step, number: number))
        return .rolledBack(.harm(regressions), try await rollBack(step, number: number))
    }

    /// Aborts a FAILOVER whose target has not become the master, and returns whether it did so.
    ///
    /// The command's timeout covers only the wait for the offset; a failed handshake leaves the group without a master.
    private func abortStalledFailover(_ step: RepairStep) async -> Bool {
        guard case .switchOver = step.action,
            let isMaster = step.verification.checks.first(where: { $0.kind == .isMaster }),
            (try? await connections.holds(isMaster)) == false
        else { return false }
        return (try? await connections.send(RESPCommand("FAILOVER", "ABORT"), to: step.node))?.isOK == true
    }

    /// Whether all conditions hold; false for an empty list.
    private func holds(_ conditions: [Condition]) async -> Bool {
        for condition in conditions where (try? await connections.holds(condition)) != true { return false }
        return !conditions.isEmpty
    }

    /// - Returns: how many duplicate keys were merged, or why it could not be done.
    private func execute(
        _ step: RepairStep,
        number: Int,
        report: @escaping @Sendable (Event) -> Void
    ) async throws -> Result<Int, RepairError> {
        if step.action == .saveCopy {
            if !step.guards.isEmpty, await !holds(step.guards) {
                return .failure(.backup(.syncedMeanwhile(step.node)))
            }
            for event in [JournalEntry.Event.begin, .done] {
                try journal.append(entry(event, step: step, number: number))
            }
            return .success(0)
        }
        if let move = step.move {
            await vitalSigns.extendBaseline(for: move)
            try journal.append(entry(.begin, step: step, number: number))
            let merged: Int
            do throws(RepairError) {
                let mover = SlotMigrator(connections: connections, move: move, keepsDuplicates: options.keepsDuplicates)
                {
                    report(.progress(number: number, step, $0))
                }
                merged = try await mover.run()
            } catch {
                if case .duplicates(.renamable) = error { report(.needsOption(.keepBoth)) }
                // The journal keeps the step as begun, because it may have been partly executed.
                return .failure(.migration(.stopped(cause: error)))
            }
            try journal.append(entry(.done, step: step, number: number))
            return .success(merged)
        }
        if let work = step.hostOperation?.withBackup(suffix: journal.backupSuffix(step: number)) {
            try journal.append(entry(.begin, step: step, number: number))
            do throws(RepairError) {
                try await connections.execute(work, at: step.node)
            } catch {
                if !error.mayHaveSideEffects { try journal.append(entry(.failed, step: step, number: number)) }
                return .failure(error)
            }
            try journal.append(entry(.done, step: step, number: number))
            return .success(0)
        }
        let commands: [RESPCommand]
        do throws(RepairError) {
            commands = try await self.commands(of: step)
        } catch {
            return .failure(error)
        }
        try journal.append(entry(.begin, step: step, number: number))
        var reply: RESPValue
        do throws(RepairError) {
            reply = try await send(commands, of: step)
            // A Sentinel does not promote a replica with stale INFO, and refreshes INFO only every ten seconds.
            let deadline = connections.clock.now + .seconds(15)
            while reply.error?.kind == .noGoodReplica, connections.clock.now < deadline, !Task.isCancelled {
                await connections.clock.wait(for: .milliseconds(500))
                reply = try await send(commands, of: step)
            }
        } catch {
            if step.parameters.handover != nil { return .failure(error) }
            // The command may have run anyway, so the journal keeps it as begun, for undo.
            return .failure(.step(.outcomeUnknown(cause: error)))
        }
        if let error = reply.error, !step.tolerates(error) {
            var entry = entry(.failed, step: step, number: number)
            entry.detail = error.description
            try journal.append(entry)
            return .failure(.node(.errorReply(step.node, reply: error)))
        }
        try journal.append(entry(.done, step: step, number: number))
        return .success(0)
    }

    private func commands(of step: RepairStep) async throws(RepairError) -> [RESPCommand] {
        var commands: [RESPCommand] = []
        for arguments in try await currentActions(of: step).flatMap(\.commands) {
            commands.append(try await connections.command(arguments))
        }
        return commands
    }

    /// The step's actions; FAILOVER TO accepts only the address under which the master lists the replica now.
    private func currentActions(of step: RepairStep) async throws(RepairError) -> [Action] {
        guard case .switchOver(let planned) = step.action else { return step.actions }
        let reply = try await connections.send(RESPCommand("INFO", "replication"), to: step.node)
        let replicas = ReplicationInfo(InfoText(reply.string ?? ""))?.replicas(possiblyAt: planned.endpoint) ?? []
        // The step's guard has shown that the target is connected, so a single possible replica is the target.
        guard replicas.count == 1 else { return step.actions }
        return step.actions.dropLast() + [.switchOver(PeerAddress(listedByReceiver: replicas[0]))]
    }

    private func send(_ commands: [RESPCommand], of step: RepairStep) async throws(RepairError) -> RESPValue {
        guard let handover = step.parameters.handover, case .sentinelFailover(let group) = step.action else {
            return try await connections.sendTransaction(commands, to: step.node)
        }
        return try await SentinelHandover(plan: handover, sentinel: step.node, group: group, connections: connections)
            .run()
    }

    /// - Returns: the check that failed.
    private func failedCheck(_ step: RepairStep) async -> CheckError? {
        let end = connections.clock.now + Self.retryTimeout
        var failure = await failedCheckOnce(step)
        while step.isMeet || step.action == .failover(.coordinated), failure != nil, connections.clock.now < end,
            !Task.isCancelled
        {
            if case .nodeExited? = failure { break }
            guard let command = try? await connections.command(step.command) else { break }
            let isDue = step.isMeet ? true : await holds(step.guards)
            if isDue { _ = try? await connections.send(command, to: step.node) }
            failure = await failedCheckOnce(step)
        }
        return failure
    }

    private func failedCheckOnce(_ step: RepairStep) async -> CheckError? {
        if let delay = step.verification.delay { await connections.clock.wait(for: delay) }
        for condition in step.verification.checks {
            let failure = await connections.failure(
                waitingFor: condition,
                within: step.verification.timeout,
                needing: step.requiredNodes
            )
            if let failure { return failure }
        }
        guard let lasting = step.verification.recheckDelay else { return nil }
        await connections.clock.wait(for: lasting)
        for condition in step.verification.checks {
            do {
                if try await connections.holds(condition) { continue }
            } catch {
                Warnings.report("cannot recheck that \(condition)", error: error)
                continue
            }
            return .effectReverted(condition, period: lasting)
        }
        return nil
    }

    /// Reverts a step at once, while the passwords from before the step are still in memory.
    private func rollBack(_ step: RepairStep, number: Int) async throws -> Rollback {
        let inverse = step.inverse(backupSuffix: journal.backupSuffix(step: number))
        guard !inverse.isEmpty, !step.action.rewritesFile else { return .impossible }
        do throws(RepairError) {
            for undo in inverse {
                try await checkGuards(of: undo)
                let verdict = await gate.evaluate(undo)
                if verdict.mayLoseData, !verdict.onlyEndsPersistence { throw .undo(.mayLoseData(verdict)) }
            }
            for undo in inverse { try await revert(by: undo) }
        } catch {
            return .failed(cause: error)
        }
        try journal.append(entry(.undone, step: step, number: number))
        return .undone
    }

    private func revert(by undo: RepairStep) async throws(RepairError) {
        if let move = undo.move {
            try await SlotMigrator(connections: connections, move: move) { _ in }.run()
        } else if let work = undo.hostOperation {
            try await connections.execute(work, at: undo.node)
        } else if let error = try await send(commands(of: undo), of: undo).error, !undo.tolerates(error) {
            throw .node(.errorReply(undo.node, reply: error))
        }
        await gate.apply(undo.action, on: undo.node)
    }

    private func pendingEdits(of step: RepairStep, number: Int) -> PendingEdits? {
        PendingEdits(of: step, backupSuffix: journal.backupSuffix(step: number), connections: connections)
    }

    private func entry(_ event: JournalEntry.Event, step: RepairStep, number: Int) -> JournalEntry {
        var entry = journal.entry(event)
        entry.step = number
        entry.rule = step.origin.label
        entry.node = step.node
        entry.run = step.command.shown
        return entry
    }
}

extension RepairStep {
    /// The nodes that must keep running for the step to take effect.
    var requiredNodes: [NodeName] {
        switch action {
        case .shutDown, .onHost(.edit), .onHost(.restore), .onHost(.putBackEdits), .saveCopy: []
        case .meet(let peer, _): [node, NodeName(peer.endpoint)]
        default: [node]
        }
    }

    /// Whether an error reply only means that the step's work is done already, or is under way.
    fileprivate func tolerates(_ error: RESPServerError) -> Bool {
        if parameters.mayHaveNothingToUndo, setting == nil, !action.rewritesFile { return true }
        if origin == .request(.undo), error.kind == .slotAlreadyUnassigned { return true }
        return error.kind == .failoverInProgress || isForget && error.kind == .unknownNode
    }
}

/// The datasets that this round has backed up, in their state at that time.
private final class BackedUpDatasets: Sendable {
    private struct State: Hashable {
        let node: NodeName
        let keys: Int?
        /// The number of write commands; a master's offset also counts pings, and needs a backlog to advance at all.
        let writes: Int?
        let position: DataCopy.Position?
    }

    private let states = Mutex<Set<State>>([])

    func contains(_ copy: DataCopy) -> Bool { states.withLock { $0.contains(Self.state(copy)) } }
    func insert(_ copy: DataCopy) { states.withLock { _ = $0.insert(Self.state(copy)) } }

    private static func state(_ copy: DataCopy) -> State {
        let writes = copy.process?.writes
        let isCounted = copy.process?.isMaster == true && writes != 0
        return State(node: copy.node, keys: copy.keys, writes: writes, position: isCounted ? nil : copy.position)
    }
}
