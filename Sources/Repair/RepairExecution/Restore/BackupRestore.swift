package import ClusterModel
package import Examination
import Keyspace
package import Nodes
import Platform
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

    /// Expiration times are computed from PTTL, so they differ by up to this much.
    static let expiryTolerance: Duration = .seconds(2)

    package let source: RestoreSource
    let connections: RepairConnections
    let targets: [RestoreTarget]
    let cluster: ClusterIdentity
    let conflict: Conflict
    /// For each slot, the index of its master in `targets`.
    private let owners: [Int?]

    package init(_ source: RestoreSource, conflict: Conflict, access: ClusterAccess, examination: Examination) {
        self.source = source
        self.conflict = conflict
        connections = RepairConnections(access: access, examination: examination)
        cluster = ClusterIdentity(examination)
        targets = RestoreTarget.all(in: examination)
        var owners = [Int?](repeating: nil, count: HashSlot.count)
        for (index, target) in targets.enumerated() {
            for slot in target.slots { owners[slot] = index }
        }
        self.owners = owners
    }

    /// Compares each key and library with the masters, and checks that they accept the others, without any change.
    ///
    /// - Throws: `RepairError`.
    package func compare() async throws -> RestorePlan {
        guard !targets.isEmpty else { throw RepairError.backup(.noSingleMaster) }
        var plan = RestorePlan()
        var missingRun = 0..<0
        plan.expired = try await forEachBatch { batch in
            var entries = try await compared(batch)
            if case .prefixed = conflict {
                let differing = entries.indices.filter { entries[$0].state.relation == .different }
                for (index, entry) in zip(differing, try await compared(differing.map { prefixed(entries[$0]) })) {
                    entries[index] = entry
                }
            }
            for entry in entries {
                try add(entry, to: &plan)
                guard entry.state.relation == .missing, !entry.state.isPrefixed else { continue }
                if entry.position != missingRun.upperBound {
                    plan.missingPositions.insert(contentsOf: missingRun)
                    missingRun = entry.position..<entry.position
                }
                missingRun = missingRun.lowerBound..<entry.position + 1
            }
        }
        plan.missingPositions.insert(contentsOf: missingRun)
        if source.selection.isEverything { try await compareLibraries(adding: &plan) }
        return plan
    }

    private func add(_ entry: Entry, to plan: inout RestorePlan) throws {
        let target = try target(of: entry)
        let (key, state, node) = (entry.key, entry.state, target.name)
        plan.nodes.insert(node)
        switch state.relation {
        case .missing where state.isPrefixed: plan.prefixed += 1
        case .missing: plan.keys.missing += 1
        case .equal:
            plan.keys.equal += 1
            return
        case .different:
            plan.keys.different += 1
            plan.differingNodes.insert(node)
            guard conflict == .replace else { return }
        }
        try target.requireSize(of: key)
        let destination = RestorePlan.Destination(node: node, format: key.format)
        let version = try plan.payloadVersions[destination] ?? target.payloadVersion(for: key.format)
        plan.payloadVersions[destination] = version
        if state.relation == .different || state.isPrefixed { plan.states[entry.position] = state }
        if target.evictions != nil {
            plan.neededBytes[node] = plan.neededBytes[node, default: 0].plus(max(0, key.memory - state.memory))
        }
        guard state.relation == .missing else { return }
        let kind = key.format.needsTrial ? key.format : nil
        // A trial blocks the master as long as the write itself, so a large value gets one only for its format.
        let limit = kind == nil ? BackupFile.batchBytes : .max
        guard key.payload.count < plan.trials[node]?[kind]?.payload.count ?? limit else { return }
        var trial = key
        trial.declare(version: version)
        plan.trials[node, default: [:]][kind] = trial
    }

    /// Throws if the new keys of all plans don't fit below the maxmemory of their masters.
    package func requireRoom(for plans: [RestorePlan]) async throws {
        for target in targets {
            let bytes = plans.reduce(0) { $0.plus($1.neededBytes[target.name] ?? 0) }
            try await connections.requireRoom(for: bytes, at: target.name)
        }
    }

    /// What the operator has to confirm; nil if there is nothing to write.
    package func confirmationRequest(for plan: RestorePlan) -> ConfirmationRequest? {
        guard plan.writes > 0 || !plan.librariesToLoad.isEmpty else { return nil }
        return ConfirmationRequest(
            risk: conflict == .replace && plan.different > 0 ? .destructive : .disruptive,
            target: cluster.targets.first,
            endangeredNodes: plan.differingNodes
        )
    }

    /// Throws unless the same masters serve the same slots in a later examination.
    package func requireSameSlotOwners(in examination: Examination) throws(PreflightError) {
        func owners(_ targets: [RestoreTarget]) -> [NodeName: SlotSet] {
            Dictionary(targets.map { ($0.name, $0.slots) }) { first, _ in first }
        }
        guard owners(targets) == owners(RestoreTarget.all(in: examination)) else { throw .slotOwnersChanged }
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

    // MARK: - Keys and their places

    struct Entry: Sendable {
        /// Counts the selected keys of the backup.
        let position: Int
        var key: DumpedKey
        var slot: Int
        var state = RestorePlan.KeyState(relation: .missing)
    }

    struct Place: Sendable {
        let target: RestoreTarget
        let database: Int
    }

    /// - Returns: how many keys were left out because they have expired.
    func forEachBatch(_ body: ([Entry]) async throws -> Void) async throws -> Int {
        var position = 0
        var expired = 0
        var reader = RestoreSource.Reader(source)
        while case let keys = try reader.nextKeys(), !keys.isEmpty {
            let now = ServerClock.localTime
            var batch: [Entry] = []
            for (key, slot) in keys {
                if key.expiry == 0 || key.expiry > now { batch.append(Entry(position: position, key: key, slot: slot)) }
                position += 1
            }
            expired += keys.count - batch.count
            try await body(batch)
        }
        return expired
    }

    func prefixed(_ entry: Entry) -> Entry {
        var entry = entry
        if case .prefixed(let prefix) = conflict { entry.key.name.insert(contentsOf: prefix.utf8, at: 0) }
        entry.slot = HashSlot.of(key: entry.key.name)
        entry.state.isPrefixed = true
        return entry
    }

    private func target(of entry: Entry) throws(RepairError) -> RestoreTarget { targets[try owner(of: entry)] }

    private func owner(of entry: Entry) throws(RepairError) -> Int {
        guard let index = owners[entry.slot] else { throw .backup(.slotsWithoutOwner) }
        return index
    }

    /// Works on all masters at once, and on the databases of each in turn; waits for all even if one fails.
    func inEachPlace<Value: Sendable>(
        of entries: [Entry],
        work: @escaping @Sendable (Place, [Entry]) async throws -> Value
    ) async throws -> [Value] {
        var groups = [[(database: Int, entries: [Entry])]](repeating: [], count: targets.count)
        for entry in entries {
            let index = try owner(of: entry)
            if groups[index].last?.database != entry.key.database { groups[index].append((entry.key.database, [])) }
            groups[index][groups[index].count - 1].entries.append(entry)
        }
        let results = await zip(targets, groups).filter { !$1.isEmpty }.concurrentMap {
            target,
            databases -> Result<[Value], any Error> in
            do {
                var values: [Value] = []
                for (database, entries) in databases {
                    values.append(try await work(Place(target: target, database: database), entries))
                }
                return .success(values)
            } catch {
                return .failure(error)
            }
        }
        return try results.flatMap { try $0.get() }
    }

    /// Returns error replies too.
    func exchange(_ commands: [RESPCommand], at place: Place) async throws(RepairError) -> [RESPValue] {
        let node = place.target.name
        do {
            return try await connections.sendAll(
                commands,
                to: node,
                lane: .backup,
                database: place.database,
                within: .seconds(120)
            )
        } catch {
            // A connection begins with SELECT.
            guard place.database != 0, case .node(.rejected(_, _, let reply)) = error, reply.code == "ERR",
                reply.description.contains(/DB index|SELECT/)
            else { throw error }
            throw .backup(.missingDatabase(node, database: place.database))
        }
    }

    /// Throws for any error but BUSYKEY, also within a transaction.
    func requireSuccess(of commands: [RESPCommand], in replies: [RESPValue], at place: Place) throws(RepairError) {
        for (command, reply) in zip(commands, replies) {
            guard let error = reply.error ?? reply.array?.first?.error, error.kind != .keyExists else { continue }
            throw .node(.rejected(place.target.name, command: command.name, reply: error))
        }
    }

    func send(_ commands: [RESPCommand], to place: Place) async throws(RepairError) -> [RESPValue] {
        let replies = try await exchange(commands, at: place)
        try requireSuccess(of: commands, in: replies, at: place)
        return replies
    }

    // MARK: - Comparing keys

    /// The entries with their states, in the same order.
    private func compared(_ entries: [Entry]) async throws -> [Entry] {
        let found = try await inEachPlace(of: entries) { place, entries in
            let name: RESPCommand.Argument = "EXISTS"
            let replies = try await send(entries.map { RESPCommand(argv: [name, .bytes($0.key.name)]) }, to: place)
            let existing = zip(entries, replies).filter { $1.integer != 0 }.map(\.0)
            return Array(zip(existing.map(\.position), try await states(of: existing.map(\.key), at: place)))
        }
        let statesByPosition = Dictionary(uniqueKeysWithValues: found.joined())
        return entries.map { entry in
            var compared = entry
            compared.state = statesByPosition[entry.position] ?? RestorePlan.KeyState(relation: .missing)
            compared.state.isPrefixed = entry.state.isPrefixed
            return compared
        }
    }

    /// - Parameter first: sent before the queries, on the same connection.
    func states(of keys: [DumpedKey], at place: Place, after first: [RESPCommand] = []) async throws
        -> [RestorePlan.KeyState]
    {
        guard !keys.isEmpty else { return [] }
        let queries = ["PTTL", "DUMP"].flatMap { name in keys.map { RESPCommand(name, .bytes($0.name)) } }
        let queryTime = try await connections.serverClock(of: place.target.name).now
        let replies = try await send(first + queries, to: place).dropFirst(first.count)
        return zip(keys, zip(replies, replies.dropFirst(keys.count))).map { key, replies in
            guard let dump = replies.1.bytes else { return RestorePlan.KeyState(relation: .missing) }
            let expiry = replies.0.integer.flatMap { $0 < 0 ? nil : queryTime.plus(Int($0)) } ?? .max
            let savedExpiry = key.expiry == 0 ? Int.max : key.expiry
            // The application may have shortened the TTL since, so that is a conflict like any other.
            let isSooner = .milliseconds(expiry) + Self.expiryTolerance < Duration.milliseconds(savedExpiry)
            var hasher = Hasher()
            dump.withUnsafeBytes { hasher.combine(bytes: $0) }
            let isEqual = !isSooner && DumpPayload.areEqual(dump, key.payload, at: queryTime)
            var state = RestorePlan.KeyState(
                relation: isEqual ? .equal : .different,
                hash: hasher.finalize(),
                expiry: expiry
            )
            if !isEqual { state.memory = DumpedKey(database: 0, name: key.name, expiry: 0, payload: dump).memory }
            return state
        }
    }
}
