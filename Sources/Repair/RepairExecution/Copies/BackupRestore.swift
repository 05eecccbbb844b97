package import ClusterModel
package import Examination
import Keyspace
package import Nodes
import RESP
package import RepairPlanning
import RuleFormat
import Samples

/// Compares a backup with the masters that serve its keys now, and restores the missing keys.
package struct BackupRestore: Sendable {
    /// How to handle a key that already exists with a different value.
    package enum Conflict: Sendable, Equatable {
        case keep
        case replace
        /// Restores the saved value under the key's name with this prefix.
        case prefixed(prefix: String)
    }

    /// The result of a comparison, as counts of keys; a function library counts once per master.
    package struct Tally: Sendable {
        package var missing = 0
        package var equal = 0
        /// Keys that exist with a different value or a shorter TTL, under their prefixed name too if a prefix was given.
        package var different = 0
        /// Keys that exist with a different value and can be restored under their prefixed name.
        package var prefixed = 0
        package var expired = 0
        /// The libraries among the counts above.
        package fileprivate(set) var libraryCounts = (missing: 0, equal: 0, different: 0)
        /// The memory that the missing keys need on each master.
        fileprivate var missingBytes: [NodeName: Int] = [:]
        /// The masters that hold the keys counted in `different`.
        package var differingNodes: Set<NodeName> = []
        /// The masters that the keys belong to.
        fileprivate var nodes: Set<NodeName> = []
        /// The positions in the file of the missing keys; as ranges, because a whole dataset may be missing.
        fileprivate var missingPositions = RangeSet<Int>()
        /// The state of each other key that needs a write, by its position in the file.
        fileprivate var states: [Int: KeyState] = [:]
        /// The libraries that are missing or different, each with the code that it would replace.
        fileprivate var libraries: [(node: NodeName, code: [UInt8], present: [UInt8]?)] = []
    }

    package struct Outcome: Sendable {
        /// The number of keys, without libraries.
        package var restored = 0
        /// The number of keys and libraries that were skipped because they changed after the comparison.
        package var skipped = 0
    }

    /// A compact record of a key's state on its master.
    fileprivate struct KeyState {
        enum Relation { case missing, equal, different }

        var relation: Relation
        /// Whether the state is that of the prefixed name.
        var isPrefixed = false
        /// The hash of the DUMP payload, valid only within this process.
        var hash = 0
        /// Unix time in milliseconds; `Int.max` if the key never expires.
        var expiry = Int.max
    }

    /// Expiration times are computed from PTTL, so they differ by up to this much.
    static let expiryTolerance: Duration = .seconds(2)

    private let connections: RepairConnections
    private let masters: [NodeName: SlotSet]
    private let cluster: ClusterIdentity
    private let file: RestoreSource
    private let conflict: Conflict
    private let slots: SlotSet?
    /// The masters that have a maxmemory, with their number of evicted keys at the time of the scan.
    private let evictions: [NodeName: Int]

    /// - Parameter slots: limits the restore to the keys of these slots, without functions.
    package init(
        _ file: RestoreSource,
        conflict: Conflict,
        slots: SlotSet?,
        access: ClusterAccess,
        examination: Examination
    ) {
        self.slots = slots
        self.file = file
        self.conflict = conflict
        connections = RepairConnections(access: access, examination: examination)
        cluster = ClusterIdentity(examination)
        masters = Self.masters(in: examination)
        evictions = examination.servers.filter { $0.info?.isPositive("maxmemory") == true }.reduce(into: [:]) {
            $0[$1.name] = $1.info?.integer("evicted_keys") ?? 0
        }
    }

    private static func masters(in examination: Examination) -> [NodeName: SlotSet] {
        let masters = examination.servers.filter { $0.nodes?.myself?.isMaster ?? ($0.info?.role == .master) }
        // Outside a cluster, several masters leave open where the keys belong.
        if masters.count > 1, masters.contains(where: { $0.nodes == nil }) { return [:] }
        return Dictionary(masters.map { ($0.name, $0.servedSlots) }) { first, _ in first }
    }

    /// Compares each key and library of the backup with the masters, without changing anything.
    ///
    /// - Throws: `RepairError` if a key has no master or can't be read.
    package func compare() async throws -> Tally {
        var tally = Tally()
        tally.expired = try await forEachBatch { batch in
            for key in batch.values { try requireReadable(key) }
            var states = try await states(of: batch)
            if case .prefixed = conflict {
                for (number, var state) in try await self.states(
                    of: batch.filter { states[$0.key]?.relation == .different }.mapValues(prefixed)
                ) {
                    state.isPrefixed = true
                    states[number] = state
                }
            }
            for (number, key) in batch.sorted(by: { $0.key < $1.key }) {
                guard let state = states[number] else { continue }
                let node = try place(of: key).node
                tally.nodes.insert(node)
                switch state.relation {
                case .missing where state.isPrefixed: tally.prefixed += 1
                case .missing: tally.missing += 1
                case .equal: tally.equal += 1
                case .different:
                    tally.different += 1
                    tally.differingNodes.insert(node)
                }
                if state.relation == .missing, !state.isPrefixed {
                    tally.missingBytes[node] = tally.missingBytes[node, default: 0].plus(memory(of: key, at: node))
                    tally.missingPositions.insert(contentsOf: number..<number + 1)
                } else if state.relation != .equal, state.relation != .different || conflict == .replace {
                    tally.states[number] = state
                }
            }
        }
        for code in file.libraries where slots == nil {
            for node in masters.keys {
                let present = try await library(like: code, at: node)
                switch present {
                case code:
                    tally.equal += 1
                    tally.libraryCounts.equal += 1
                case nil:
                    tally.missing += 1
                    tally.libraryCounts.missing += 1
                default:
                    tally.libraryCounts.different += 1
                    tally.different += 1
                    tally.differingNodes.insert(node)
                }
                if present == nil || present != code && conflict == .replace {
                    tally.libraries.append((node, code, present))
                }
            }
        }
        return tally
    }

    /// Throws if the missing keys don't fit below the maxmemory of their masters.
    package func requireRoom(for planned: Tally) async throws {
        for (node, bytes) in planned.missingBytes { try await connections.requireRoom(for: bytes, at: node) }
    }

    /// Writes the keys that are unchanged since `compare`, and backs up a master before replacing any of its keys.
    ///
    /// - Parameter planned: the result of `compare`.
    /// - Throws: `RepairError` if a master can't be saved or written to; `JournalError` if the journal can't be
    ///   written.
    package func run(_ planned: Tally, journal: Journal, saved: (SavedBackup) -> Void) async throws -> Outcome {
        for node in planned.differingNodes.sorted() where conflict == .replace {
            let saver = BackupWriter(connections: connections, origin: BackupFile.Origin(node: node, cluster: cluster))
            let copy = try await saver.save(to: journal.copyPath(step: 1, node: node), estimate: 0)
            try journal.append(journal.entry(saved: copy))
            saved(copy)
        }
        var entry = journal.entry(.begin)
        entry.step = 1
        entry.run = "RESTORE the keys of \(file.location)"
        try journal.append(entry)
        var outcome = Outcome()
        do {
            try await write(planned, counting: &outcome)
        } catch let error as RepairError {
            throw RepairError.backup(.restoreStopped(restoredKeys: outcome.restored, cause: error))
        }
        entry.event = .done
        for line in [entry, journal.entry(.finished)] { try journal.append(line) }
        for node in planned.nodes.sorted() where isComplete(planned, outcome: outcome) {
            var result = journal.entry(.achieved)
            result.node = node
            try journal.append(result)
        }
        return outcome
    }

    /// Whether every key of the backup is on a master now, under its own name or a prefix.
    package func isComplete(_ planned: Tally, outcome: Outcome) -> Bool {
        outcome.skipped == 0 && (conflict == .replace || planned.different == 0)
    }

    /// What the operator has to confirm for the result of `compare`; nil if there is nothing to write.
    package func confirmationRequest(for planned: Tally) -> ConfirmationRequest? {
        let replaces = conflict == .replace && planned.different > 0
        guard replaces || planned.missing + planned.prefixed > 0 else { return nil }
        return ConfirmationRequest(
            risk: replaces ? .destructive : .disruptive,
            target: cluster.targets.first,
            endangeredNodes: planned.differingNodes
        )
    }

    /// Throws unless the same masters serve the same slots in a later examination.
    package func requireSameSlotOwners(in examination: Examination) throws(PreflightError) {
        guard masters == Self.masters(in: examination) else { throw .slotOwnersChanged }
    }

    /// Examines the nodes that a backup came from; nil if they are unknown, or if others have their addresses now.
    package static func origin(of file: RestoreSource, scan: ([Endpoint]) async throws -> Examination) async rethrows
        -> Examination?
    {
        guard let cluster = file.origin, !cluster.targets.isEmpty else { return nil }
        let examination = try await scan(cluster.targets.compactMap { Endpoint($0) })
        return cluster.isReplaced(in: examination) ? nil : examination
    }

    package func close() async { await connections.close() }

    // MARK: - Reading

    /// Keys by their position in the file.
    private typealias Batch = [Int: BackupFile.Key]

    private struct Place: Hashable {
        let node: NodeName
        let database: Int
    }

    /// - Returns: how many keys were left out because they have expired.
    private func forEachBatch(_ body: (Batch) async throws -> Void) async throws -> Int {
        var count = 0
        var expired = 0
        var reader = try RestoreSource.Reader(file)
        while case let keys = try reader.nextKeys(), !keys.isEmpty {
            if Task.isCancelled {
                throw RepairError.backup(.restoreInterrupted)
            }
            let now = ServerClock.localTime
            let selected = zip(count..., keys).filter { slots?.contains(HashSlot.of(key: $1.name)) ?? true }
            let unexpired = Batch(uniqueKeysWithValues: selected.filter { $1.expiry == 0 || $1.expiry > now })
            count += keys.count
            expired += selected.count - unexpired.count
            try await body(unexpired)
        }
        return expired
    }

    private func prefixed(_ key: BackupFile.Key) -> BackupFile.Key {
        var key = key
        if case .prefixed(let prefix) = conflict { key.name.insert(contentsOf: prefix.utf8, at: 0) }
        return key
    }

    private func place(of key: BackupFile.Key) throws -> Place {
        let slot = HashSlot.of(key: key.name)
        guard let owner = masters.first(where: { $0.value.contains(slot) }) else {
            throw RepairError.backup(masters.isEmpty ? .noSingleMaster : .slotsWithoutOwner)
        }
        return Place(node: owner.key, database: key.database)
    }

    /// The memory that a key will take; 0 on a master without a limit, where it does not matter.
    private func memory(of key: BackupFile.Key, at node: NodeName) -> Int {
        evictions[node] == nil ? 0 : DumpPayload.memory(of: key.payload).plus(key.name.count)
    }

    /// Throws if the key's master is known to reject its payload, which RESTORE would show only after other writes.
    private func requireReadable(_ key: BackupFile.Key) throws {
        let node = try place(of: key).node
        let version = DumpPayload.version(of: key.payload)
        guard connections.versions[node]?.reads(rdb: version) == false else { return }
        throw RepairError.backup(.newerFormat(node, rdbVersion: version))
    }

    /// Throws for any error but BUSYKEY, also within a transaction.
    private func send(_ commands: [RESPCommand], to place: Place) async throws -> [RESPValue] {
        let replies: [RESPValue]
        do {
            replies = try await connections.sendAll(
                commands,
                to: place.node,
                lane: .backup,
                database: place.database,
                within: .seconds(120)
            )
        } catch {
            // A connection begins with SELECT.
            guard place.database != 0, case .node(.rejected(_, _, let reply)) = error, reply.code == "ERR" else {
                throw error
            }
            throw RepairError.backup(.missingDatabase(place.node, database: place.database))
        }
        for (command, reply) in zip(commands, replies) {
            guard let error = reply.error ?? reply.array?.first?.error, error.kind != .keyExists else { continue }
            throw RepairError.node(.rejected(place.node, command: command.name, reply: error))
        }
        return replies
    }

    /// - Parameter first: sent before the queries, on the same connection.
    private func states(of batch: Batch, after first: [RESPCommand] = []) async throws -> [Int: KeyState] {
        var states: [Int: KeyState] = [:]
        for (place, keys) in try Dictionary(grouping: batch, by: { try self.place(of: $0.value) }) {
            let queries = ["PTTL", "DUMP"].flatMap { name in keys.map { RESPCommand(name, .bytes($0.value.name)) } }
            let queryTime = try await connections.serverClock(of: place.node).now
            let replies = try await send(first + queries, to: place).dropFirst(first.count)
            for ((number, key), (left, dump)) in zip(keys, zip(replies, replies.dropFirst(keys.count))) {
                let expiry = left.integer.flatMap { $0 < 0 ? nil : queryTime.plus(Int($0)) } ?? .max
                let savedExpiry = key.expiry == 0 ? Int.max : key.expiry
                // The application may have shortened the TTL since, so that is a conflict like any other.
                let isSooner = .milliseconds(expiry) + Self.expiryTolerance < Duration.milliseconds(savedExpiry)
                let relation: KeyState.Relation =
                    dump.bytes.map { DumpPayload.areEqual($0, key.payload) && !isSooner ? .equal : .different }
                    ?? .missing
                var hasher = Hasher()
                dump.bytes?.withUnsafeBytes { hasher.combine(bytes: $0) }
                states[number] = KeyState(relation: relation, hash: hasher.finalize(), expiry: expiry)
            }
        }
        return states
    }

    /// The code that a master has under the name of this library.
    private func library(like code: [UInt8], at node: NodeName) async throws -> [UInt8]? {
        let list = try await send([RESPCommand("FUNCTION", "LIST", "WITHCODE")], to: Place(node: node, database: 0))[0]
        // The first line names the library: `#!lua name=NAME`.
        let name = String(decoding: code, as: UTF8.self).prefix { !$0.isNewline }.split(separator: " ").first {
            $0.hasPrefix("name=")
        }?.dropFirst(5)
        return list.array?.first { $0["library_name"]?.string == name.map(String.init) }?["library_code"]?.bytes
    }

    // MARK: - Writing

    private func write(_ planned: Tally, counting outcome: inout Outcome) async throws {
        func count(isRestored: Bool) { if isRestored { outcome.restored += 1 } else { outcome.skipped += 1 } }
        _ = try await forEachBatch { batch in
            let wanted = batch.compactMap { number, key in
                let isMissing = planned.missingPositions.contains(number)
                let state = isMissing ? KeyState(relation: .missing) : planned.states[number]
                return state.map { (key: $0.isPrefixed ? prefixed(key) : key, shown: $0) }
            }
            for (place, entries) in try Dictionary(grouping: wanted, by: { try self.place(of: $0.key) }) {
                // The payloads are in the master's input buffer at the same time.
                let bytes = entries.reduce(0) { $0.plus(memory(of: $1.key, at: place.node)).plus($1.key.payload.count) }
                try await connections.requireRoom(for: bytes, at: place.node)
                // Without REPLACE the server itself refuses a key that has been written since.
                let missing = entries.filter { $0.shown.relation == .missing }.map { $0.key.restoreCommand() }
                if !missing.isEmpty {
                    for reply in try await send(missing, to: place) { count(isRestored: reply.isOK) }
                }
                for (key, shown) in entries where shown.relation != .missing {
                    count(isRestored: try await overwrite(key, at: place, ifStill: shown))
                }
            }
        }
        for (node, before) in evictions where planned.nodes.contains(node) && outcome.restored > 0 {
            let evicted = try await connections.info("stats", of: node).integer("evicted_keys") ?? before
            if evicted > before { throw RepairError.backup(.evictedKeys(node, count: evicted - before)) }
        }
        for (node, code, present) in planned.libraries {
            let isUnchanged = try await library(like: code, at: node) == present
            let load = RESPCommand(
                "FUNCTION",
                arguments: ["LOAD"] + (present == nil ? [] : ["REPLACE"]) + [.bytes(code)]
            )
            if isUnchanged { _ = try await send([load], to: Place(node: node, database: 0)) }
            if !isUnchanged { outcome.skipped += 1 }
        }
    }

    /// Replaces a key in a transaction of its own, unless it has changed since the comparison.
    ///
    /// A cluster rejects transactions that span slots, and one modified key would abort the writes of all the others.
    private func overwrite(_ key: BackupFile.Key, at place: Place, ifStill shown: KeyState) async throws -> Bool {
        let watch = [RESPCommand("UNWATCH"), RESPCommand("WATCH", .bytes(key.name))]
        guard let now = try await states(of: [0: key], after: watch)[0], now.hash == shown.hash,
            .milliseconds(abs(now.expiry - shown.expiry)) <= Self.expiryTolerance
        else { return false }
        let write = key.restoreCommand(options: ["REPLACE"])
        return try await send([RESPCommand("MULTI"), write, RESPCommand("EXEC")], to: place).last?.array?.count == 1
    }
}
