import ClusterModel
import Keyspace
import Platform
import RESP
import Synchronization

package struct RestoreOutcome: Sendable {
    package var keys = 0
    /// Each library counts once for each master.
    package var libraries = 0
    /// The number of keys and libraries that were skipped because they changed after the comparison.
    package var skipped = 0
    /// The number of keys that were sent, and whose replies did not arrive.
    package var unanswered = 0
}

/// A restore has failed after its first write may have been sent.
package struct RestoreStop: Error, CustomStringConvertible {
    package let outcome: RestoreOutcome
    package let cause: any Error

    package var description: String { "\(cause)" }
}

/// What the concurrent writes of a restore have done so far.
final class RestoreProgress: Sendable {
    private let state = Mutex(RestoreOutcome())

    var outcome: RestoreOutcome { state.withLock { $0 } }

    func update(_ change: @Sendable (inout RestoreOutcome) -> Void) { state.withLock { change(&$0) } }
}

extension BackupRestore {
    /// How much more memory a value may take than estimated, because a master with lower limits converts its encoding.
    ///
    /// Close to maxmemory, batches shrink accordingly, so that the restore stops before the master evicts keys.
    private static let maxGrowth = 16

    /// Throws if a master rejects RESTORE, or a type of the plan; nothing is stored.
    ///
    /// It comes after the confirmation, because it does show in the statistics of the server.
    package func rehearse(_ plan: RestorePlan) async throws {
        for target in targets {
            for key in (plan.trials[target.name] ?? [:]).values {
                let place = Place(target: target, database: key.database)
                let replies = try await exchange([key.trialCommand], at: place)
                if let type = key.format.moduleType, replies[0].error?.description.contains("Bad data") == true {
                    throw RepairError.backup(.missingModule(target.name, type: "\(type)"))
                }
                try requireSuccess(of: [key.trialCommand], in: replies, at: place)
                // This one fails for the missing key, but only after the check of permissions.
                guard let protection = key.protectionCommand else { continue }
                let refusals = try await exchange([protection], at: place).filter { $0.error?.code == "NOPERM" }
                try requireSuccess(of: [protection], in: refusals, at: place)
            }
        }
    }

    /// Writes what is unchanged since `compare`, and backs up a master before replacing any of its keys.
    ///
    /// - Throws: `RestoreStop`; before the first write, `RepairError` or `JournalError`.
    package func run(_ plan: RestorePlan, journal: Journal, saved: (SavedBackup) -> Void) async throws -> RestoreOutcome
    {
        for node in plan.differingNodes.sorted() where conflict == .replace {
            let saver = BackupWriter(connections: connections, origin: BackupFile.Origin(node: node, cluster: cluster))
            let copy = try await saver.save(to: journal.copyPath(step: 1, node: node), estimate: 0)
            try journal.append(journal.entry(saved: copy))
            saved(copy)
        }
        var entry = journal.entry(.begin)
        entry.step = 1
        entry.run = "RESTORE the keys of \(source.location)"
        try journal.append(entry)
        let progress = RestoreProgress()
        do {
            // Only a server can tell whether a library loads, so they come before the keys.
            try await loadLibraries(of: plan, counting: progress)
            try await writeKeys(of: plan, counting: progress)
            entry.event = .done
            for line in [entry, journal.entry(.finished)] { try journal.append(line) }
            for node in plan.nodes.sorted() where isComplete(plan, outcome: progress.outcome) {
                var result = journal.entry(.achieved)
                result.node = node
                try journal.append(result)
            }
        } catch {
            throw RestoreStop(outcome: progress.outcome, cause: error)
        }
        return progress.outcome
    }

    /// Whether every key of the backup is on a master now, under its own name or a prefix.
    package func isComplete(_ plan: RestorePlan, outcome: RestoreOutcome) -> Bool {
        outcome.skipped == 0 && (conflict == .replace || plan.different == 0)
    }

    private func writeKeys(of plan: RestorePlan, counting progress: RestoreProgress) async throws {
        guard plan.writes > 0 else { return }
        _ = try await forEachBatch { batch in
            let wanted = batch.compactMap { entry -> Entry? in
                if plan.missingPositions.contains(entry.position) { return entry }
                guard let state = plan.states[entry.position] else { return nil }
                var entry = state.isPrefixed ? prefixed(entry) : entry
                entry.state = state
                return entry
            }
            _ = try await inEachPlace(of: wanted) { place, entries in
                var entries = entries
                for index in entries.indices {
                    let destination = RestorePlan.Destination(
                        node: place.target.name,
                        format: entries[index].key.format
                    )
                    if let version = plan.payloadVersions[destination] { entries[index].key.declare(version: version) }
                }
                try await write(entries, at: place, counting: progress)
            }
        }
        for target in targets where plan.nodes.contains(target.name) && progress.outcome.keys > 0 {
            guard let before = target.evictions else { continue }
            let evicted = try await connections.info("stats", of: target.name).integer("evicted_keys") ?? before
            if evicted > before { throw RepairError.backup(.evictedKeys(target.name, count: evicted - before)) }
        }
    }

    private func write(_ entries: [Entry], at place: Place, counting progress: RestoreProgress) async throws {
        if place.target.evictions != nil {
            // The payloads are in the master's input buffer at the same time.
            let bytes = entries.reduce(0) { $0.plus($1.key.memory).plus($1.key.payload.count) }
            let node = place.target.name
            if entries.count == 1 {
                try await connections.requireRoom(for: bytes, at: node)
            } else if (try? await connections.requireRoom(for: bytes.times(Self.maxGrowth), at: node)) == nil {
                let half = entries.count / 2
                try await write(Array(entries[..<half]), at: place, counting: progress)
                return try await write(Array(entries[half...]), at: place, counting: progress)
            }
        }
        // Without REPLACE the server itself refuses a key that has been written since.
        let missing = entries.filter { $0.state.relation == .missing }.map(\.key)
        if !missing.isEmpty {
            let commands = missing.map { $0.restoreCommand() } + missing.compactMap(\.protectionCommand)
            progress.update { $0.unanswered += missing.count }
            let replies = try await exchange(commands, at: place)
            let restored = replies.prefix(missing.count).count(where: \.isOK)
            progress.update {
                $0.unanswered -= missing.count
                $0.keys += restored
            }
            try requireSuccess(of: commands, in: replies, at: place)
            progress.update { $0.skipped += missing.count - restored }
        }
        for entry in entries where entry.state.relation != .missing {
            if Task.isCancelled { throw RepairError.interrupted }
            try await overwrite(entry, at: place, counting: progress)
        }
    }

    /// Replaces a key in a transaction of its own, unless it has changed since the comparison.
    ///
    /// A cluster rejects transactions that span slots, and one modified key would abort the writes of all the others.
    private func overwrite(_ entry: Entry, at place: Place, counting progress: RestoreProgress) async throws {
        let (key, shown) = (entry.key, entry.state)
        let watch = [RESPCommand("UNWATCH"), RESPCommand("WATCH", .bytes(key.name))]
        let now = try await states(of: [key], at: place, after: watch)[0]
        guard now.hash == shown.hash, .milliseconds(abs(now.expiry - shown.expiry)) <= Self.expiryTolerance else {
            return progress.update { $0.skipped += 1 }
        }
        let writes = [key.restoreCommand(replacing: true), key.protectionCommand].compactMap(\.self)
        let commands = [RESPCommand("MULTI")] + writes + [RESPCommand("EXEC")]
        progress.update { $0.unanswered += 1 }
        let replies = try await exchange(commands, at: place)
        progress.update { $0.unanswered -= 1 }
        try requireSuccess(of: commands, in: replies, at: place)
        let isReplaced = replies.last?.array != nil
        progress.update { if isReplaced { $0.keys += 1 } else { $0.skipped += 1 } }
    }
}
