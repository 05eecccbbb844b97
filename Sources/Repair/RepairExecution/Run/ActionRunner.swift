import ClusterModel
import Deployment
import Gate
import Platform
import RESP
import RepairPlanning

/// Carries out the action of a step, and journals the step before and after it.
///
/// A step whose action may have run in part stays in the journal as begun, so that an undo includes it.
struct ActionRunner: Sendable {
    /// What the checks after an action need to know about it.
    struct Effect {
        /// How many duplicate keys a migration has merged, each of which lowers the total number of keys.
        var mergedKeys = 0
    }

    /// A Sentinel does not promote a replica with stale INFO, and refreshes INFO only every ten seconds.
    private static let sentinelRefreshTimeout: Duration = .seconds(15)
    private static let sentinelRetryInterval: Duration = .milliseconds(500)

    let connections: RepairConnections
    let journal: Journal
    let options: RepairOptions

    /// Carries out the action of a step whose preconditions hold.
    ///
    /// - Throws: `JournalError`; the failure of the action itself is the result.
    func run(_ step: RepairStep, number: Int, report: @escaping RepairRun.Report) async throws
        -> Result<Effect, RepairError>
    {
        if let entries = step.parameters.fileRewrite?.writes {
            return try await runJournaled(step, number: number) { () throws(RepairError) in
                let writer = EntryWriter(node: step.node, connections: connections)
                let suffix = journal.backupSuffix(step: number)
                if step.action == .saveUsers { return try await writer.saveACLFile(backupSuffix: suffix) }
                try await writer.save(entries, backupSuffix: suffix)
            }
        }
        return switch step.action {
        case .saveCopy: try await confirmBackup(step, number: number)
        case .move(let move): try await migrate(move, of: step, number: number, report: report)
        case .saveKeys, .clearFile: try await writeDataFile(of: step, number: number)
        case .onHost(let planned):
            try await runJournaled(step, number: number) { () throws(RepairError) in
                try await connections.execute(
                    planned.withBackup(suffix: journal.backupSuffix(step: number)),
                    at: step.node
                )
            }
        default: try await runCommands(of: step, number: number)
        }
    }

    /// Carries out the undo of a step that has just failed; the caller journals the result.
    func revert(by undo: RepairStep) async throws(RepairError) {
        switch undo.action {
        case .move(let move):
            try await SlotMigrator(connections: connections, move: move) { _ in }.run()
        case .onHost(let operation):
            try await connections.execute(operation, at: undo.node)
        default:
            let reply = try await send(commands(of: undo), of: undo)
            if let error = reply.error, !undo.tolerates(error) { throw .node(.errorReply(undo.node, reply: error)) }
        }
    }

    /// Completes a step that only backs up a dataset, which ``StepPreconditions`` has done already.
    ///
    /// If the step has guards, they show that no sync has replaced the replica's dataset during the backup.
    private func confirmBackup(_ step: RepairStep, number: Int) async throws -> Result<Effect, RepairError> {
        if !step.guards.isEmpty {
            let isStillUnsynced = await connections.conditions.areConfirmed(step.guards)
            guard isStillUnsynced else { return .failure(.backup(.syncedMeanwhile(step.node))) }
        }
        try journal.append(.begin, for: step, number: number)
        try journal.append(.done, for: step, number: number)
        return .success(Effect())
    }

    private func migrate(_ move: SlotMove, of step: RepairStep, number: Int, report: @escaping RepairRun.Report)
        async throws -> Result<Effect, RepairError>
    {
        try journal.append(.begin, for: step, number: number)
        let suspects = SuspectKeys(of: move, connections: connections)
        await suspects.begin()
        let migrator = SlotMigrator(
            connections: connections,
            move: move,
            keepsDuplicates: options.keepsDuplicates,
            isPlanned: step.parameters.isPlannedMove,
            suspect: suspects.add,
            report: { report(.progress(number: number, step, $0)) }
        )
        let result: Result<Int, RepairError>
        do throws(RepairError) {
            result = .success(try await migrator.run())
        } catch {
            result = .failure(error)
        }
        for shortfall in await suspects.shortfalls() { report(.shortfall(shortfall)) }
        switch result {
        case .success(let mergedKeys):
            do throws(RepairError) {
                try await DataFileWriter(node: move.target.node, connections: connections).awaitAppends()
            } catch {
                report(.shortfall(.unwrittenAOF(move.target.node, cause: error)))
            }
            try journal.append(.done, for: step, number: number)
            return .success(Effect(mergedKeys: mergedKeys))
        case .failure(let error):
            // The state is known, so the keys that have moved can still be saved.
            if case .migration(.replicasBehind) = error { return .failure(error) }
            if case .duplicates(.renamable) = error { report(.needsOption(.keepBoth)) }
            return .failure(.migration(.stopped(cause: error)))
        }
    }

    private func writeDataFile(of step: RepairStep, number: Int) async throws -> Result<Effect, RepairError> {
        let writer = DataFileWriter(node: step.node, connections: connections)
        return try await runJournaled(step, number: number) { () throws(RepairError) in
            guard case .clearFile(let file) = step.action else { return try await writer.saveChanges() }
            try await writer.write(file)
        }
    }

    private func runJournaled(_ step: RepairStep, number: Int, work: () async throws(RepairError) -> Void) async throws
        -> Result<Effect, RepairError>
    {
        try journal.append(.begin, for: step, number: number)
        do throws(RepairError) {
            try await work()
        } catch {
            if !error.mayHaveSideEffects { try journal.append(.failed, for: step, number: number) }
            return .failure(error)
        }
        try journal.append(.done, for: step, number: number)
        return .success(Effect())
    }

    // MARK: - Commands

    private func runCommands(of step: RepairStep, number: Int) async throws -> Result<Effect, RepairError> {
        let commands: [RESPCommand]
        do throws(RepairError) {
            commands = try await self.commands(of: step)
        } catch {
            return .failure(error)
        }

        try journal.append(.begin, for: step, number: number)
        let reply: RESPValue
        do throws(RepairError) {
            reply = try await sendUntilSentinelIsReady(commands, of: step)
        } catch {
            // The errors of a handover already say whether the failover may have begun.
            if step.parameters.handover != nil { return .failure(error) }
            return .failure(.step(.outcomeUnknown(cause: error)))
        }

        if let error = reply.error, !step.tolerates(error) {
            try journal.append(.failed, for: step, number: number, detail: error.description)
            return .failure(.node(.errorReply(step.node, reply: error)))
        }
        try journal.append(.done, for: step, number: number)
        return .success(Effect())
    }

    private func commands(of step: RepairStep) async throws(RepairError) -> [RESPCommand] {
        var commands: [RESPCommand] = []
        // A server rejects REPLICAOF until its own FAILOVER has ended, even if the target is lost.
        if step.action == .promote, await connections.replication(of: step.node)?.isInFailoverHandshake == true {
            commands.append(FailoverAbort.command)
        }
        for words in try await currentActions(of: step).flatMap(\.commands) {
            commands.append(try await connections.resolver.command(for: words))
        }
        return commands
    }

    /// The step's actions; FAILOVER TO accepts only the address under which the master lists the replica now.
    private func currentActions(of step: RepairStep) async throws(RepairError) -> [Action] {
        guard case .switchOver(let planned) = step.action else { return step.actions }
        let info = try await connections.info("replication", of: step.node)
        // The step's guard has shown that the target is connected, so a single possible replica is the target.
        guard let replicas = ReplicationInfo(info)?.replicas(possiblyAt: planned.endpoint), replicas.count == 1 else {
            return step.actions
        }
        return step.precedingActions + [.switchOver(PeerAddress(listedByReceiver: replicas[0]))]
    }

    /// Sends the commands, and repeats them for a while if a Sentinel replies that it has no replica to promote.
    private func sendUntilSentinelIsReady(_ commands: [RESPCommand], of step: RepairStep) async throws(RepairError)
        -> RESPValue
    {
        let clock = connections.clock
        var reply = try await send(commands, of: step)
        let deadline = clock.now + Self.sentinelRefreshTimeout
        while reply.error?.kind == .noGoodReplica, clock.now < deadline, !Task.isCancelled {
            await clock.wait(for: Self.sentinelRetryInterval)
            reply = try await send(commands, of: step)
        }
        return reply
    }

    /// Sends the commands, as one transaction where the servers allow that; a handover by a Sentinel sends its own commands instead.
    private func send(_ commands: [RESPCommand], of step: RepairStep) async throws(RepairError) -> RESPValue {
        if let plan = step.parameters.handover, case .sentinelFailover(let group) = step.action {
            let handover = SentinelHandover(plan: plan, sentinel: step.node, group: group, connections: connections)
            return try await handover.run()
        }
        guard step.action.isSetSlot else { return try await connections.sendTransaction(commands, to: step.node) }
        let replies = try await connections.setSlots(commands, on: step.node)
        return replies.first { $0.error != nil } ?? replies.last ?? .null
    }
}

extension RepairStep {
    /// Whether an error reply only means that the step's work is done already, or is under way.
    fileprivate func tolerates(_ error: RESPServerError) -> Bool {
        // An undo may be rejected because its original step never ran, but a setting or a rewrite works either way.
        let worksWithoutOriginalStep = setting != nil || action.rewritesFile
        if parameters.mayHaveNothingToUndo, !worksWithoutOriginalStep { return true }
        return switch error.kind {
        case .failoverInProgress: true
        case .slotAlreadyUnassigned: origin == .request(.undo)
        case .unknownNode: isForget
        default: false
        }
    }
}
