import ClusterModel
import Gate
import Platform
import RESP

/// Runs a ``SlotMove`` with SETSLOT and MIGRATE, one window of slots at a time, or delegates it to `AtomicSlotMigration`.
///
/// It queries both nodes first and does only the remaining work, so it can be run again after any interruption. Keys
/// are moved without REPLACE; where both sides have a key, equal copies are merged and different ones are left alone. A
/// server that gives a slot up deletes the keys that it still has in it, so no slot is handed over before it is empty
/// in every database.
struct SlotMigrator {
    /// How many slots are open at once.
    static let window = 32

    let connections: RepairConnections
    let move: SlotMove
    /// See `RepairOptions.keepsDuplicates`.
    var keepsDuplicates = false
    /// Whether the migration stops while the target's replicas fall behind; a repair goes on without them.
    var isPlanned = false
    /// See `KeyMigrator.suspect`.
    var suspect: @Sendable (_ keys: [[UInt8]], _ database: Int) -> Void = { _, _ in }
    let report: @Sendable (String) -> Void

    private var source: NodeName { move.source.node }
    private var target: NodeName { move.target.node }

    /// - Returns: how many identical duplicate keys were merged.
    @discardableResult
    func run() async throws(RepairError) -> Int {
        try await requireDatabases()
        let replicas = try await ReceiverReplicas(of: move, isPlanned: isPlanned, connections: connections)
        let merged = try await migrate(pacedBy: replicas)
        let behind = try await replicas.replicas(behind: replicas.mark(), report: report)
        if behind.isEmpty { return merged }
        guard !isPlanned else {
            throw Task.isCancelled ? .interrupted : .migration(.replicasBehind(behind, target: target))
        }
        Warnings.report(
            "the replica \(behind.joined(separator: ", ")) may lack the keys that were migrated to \(target)"
        )
        return merged
    }

    /// MIGRATE goes on after its SELECT has failed, and would put the keys into database 0.
    private func requireDatabases() async throws(RepairError) {
        guard let database = try await connections.databases(of: source).last, database > 0 else { return }
        do throws(RepairError) {
            _ = try await connections.sendAll([RESPCommand("PING")], to: target, database: database)
        } catch {
            guard case .node(.rejected(_, _, let reply)) = error else { throw error }
            throw .migration(.missingDatabase(database, target: target, reply: reply))
        }
    }

    private func migrate(pacedBy replicas: ReceiverReplicas) async throws(RepairError) -> Int {
        var todo = move.kind == .slots ? try await slotsLeft() : Array(move.slots)
        if todo.isEmpty { return 0 }
        var imported = isPlanned ? try await replicas.mark() : nil
        if move.kind == .slots {
            let behind = try await replicas.replicas(behind: imported, report: report)
            guard behind.isEmpty else {
                throw Task.isCancelled ? .interrupted : .migration(.replicasBehind(behind, target: target))
            }
            if try await AtomicSlotMigration(connections: connections, move: move, report: report).run(todo) {
                return 0
            }
            todo = try await slotsLeft()
            // The unclaimed marks stay cleared across consecutive migrations with the same source and target.
            if await connections.begin(move) { try await UnclaimedSlots(connections: connections, move: move).clear() }
        }
        var done = 0
        var migrated = MigratedKeys()
        var known: KeySurvey?
        var handingOver: Task<Result<Void, RepairError>, Never>?
        while done < todo.count {
            if Task.isCancelled {
                try await handingOver?.value.get()
                var open: Set<Int> = []
                for node in [source, target] {
                    open.formUnion(try await connections.view(of: node).myself?.openSlots.map(\.slot) ?? [])
                }
                throw .migration(.interrupted(doneSlots: done, totalSlots: todo.count, openSlots: open.count))
            }
            let slots = Array(todo[done..<min(done + Self.window, todo.count)])
            done += slots.count
            // While this window's keys move, the next window is measured and the previous one changes owner.
            let ahead = lookAhead(Array(todo[done..<min(done + Self.window, todo.count)]))
            let result: Result<MigratedKeys, RepairError>
            do throws(RepairError) {
                result = .success(try await openAndMigrate(slots, known: known))
            } catch {
                result = .failure(error)
            }
            known = await ahead?.value
            try await handingOver?.value.get()
            migrated += try result.get()
            handingOver = move.kind == .slots ? Task { await handOver(slots) } : nil
            if isPlanned, done < todo.count {
                imported = try await pace(by: replicas, after: imported, handingOver: handingOver)
            }
            if done < todo.count { report("\(done) of \(todo.count) slots, \(migrated.moved) keys") }
        }
        try await handingOver?.value.get()
        return migrated.merged
    }

    /// Keeps the target's replicas within one window of the migration, and returns the mark of the latest window.
    private func pace(
        by replicas: ReceiverReplicas,
        after previous: ReceiverReplicas.Mark?,
        handingOver: Task<Result<Void, RepairError>, Never>?
    ) async throws(RepairError) -> ReceiverReplicas.Mark? {
        do throws(RepairError) {
            let behind = try await replicas.replicas(behind: previous, report: report)
            guard behind.isEmpty || Task.isCancelled else { throw .migration(.replicasBehind(behind, target: target)) }
            return try await replicas.mark()
        } catch {
            // No slot stays open.
            try await handingOver?.value.get()
            throw error
        }
    }

    private func lookAhead(_ slots: [Int]) -> Task<KeySurvey?, Never>? {
        guard move.kind == .slots, !slots.isEmpty else { return nil }
        let migrator = KeyMigrator(connections: connections, move: move)
        return Task { try? await migrator.survey(slots, lane: .survey) }
    }

    private func openAndMigrate(_ slots: [Int], known: KeySurvey?) async throws(RepairError) -> MigratedKeys {
        switch move.kind {
        case .slots:
            let known =
                if let known { known } else {
                    try await KeyMigrator(connections: connections, move: move).survey(slots)
                }
            let largest = known.sizes.joined().compactMap(\.self).max() ?? 0
            try KeyMigrator(connections: connections, move: move).requireShortTransfer(of: largest)
            try await connections.requireRoom(for: known.sizes.joined().reduce(0) { $0.plus($1 ?? 0) }, at: target)
            try await setSlots(slots, node: target, state: "IMPORTING", id: move.source.id)
            try await setSlots(slots, node: source, state: "MIGRATING", id: move.target.id)
            return try await migrateKeys(in: slots, known: known)
        case .keys:
            return try await migrateToOwner(slots)
        }
    }

    /// Migrates the keys of these slots in all databases.
    ///
    /// - Parameter known: an earlier survey of database 0.
    private func migrateKeys(in slots: [Int], known: KeySurvey? = nil) async throws(RepairError) -> MigratedKeys {
        var migrated = MigratedKeys()
        for database in try await connections.databases(of: source) {
            let migrator = KeyMigrator(
                connections: connections,
                move: move,
                database: database,
                keepsDuplicates: keepsDuplicates,
                suspect: suspect
            )
            migrated += try await migrator.migrateKeys(in: slots, known: database == 0 ? known : nil)
        }
        guard migrated.conflicts.isEmpty else { throw try await conflict(migrated.conflicts) }
        return migrated
    }

    private func conflict(_ keys: [[UInt8]: KeyComparison.Outcome]) async throws(RepairError) -> RepairError {
        let slots = SlotSet(slots: keys.keys.map { HashSlot.of(key: $0) })
        let conflict = KeyConflict(source: source, target: target, slots: slots, outcomes: Array(keys.values))
        let migrator = KeyMigrator(connections: connections, move: move)
        guard let importer = try await migrator.importingNode(of: conflict.firstSlot) else {
            return .duplicates(.servedByBoth(conflict))
        }
        return .duplicates(.renamable(conflict, owner: importer == source ? target : source, importer: importer))
    }

    // MARK: - Slots that change owners

    /// Which slots the source still owns.
    ///
    /// A slot that an interrupted undo left open is migrated first, so that all its keys start on one node.
    private func slotsLeft() async throws(RepairError) -> [Int] {
        let from = try await ownEntry(of: source)
        let to = try await ownEntry(of: target)
        let back = to.openSlots.filter {
            $0.direction == .migrating && $0.peer == move.source.id && move.slots.contains($0.slot)
        }
        var set = SlotSet()
        for half in back { set.insert(half.slot) }
        if !set.isEmpty {
            var first = move.reversed
            first.slots = set
            try await SlotMigrator(
                connections: connections,
                move: first,
                keepsDuplicates: keepsDuplicates,
                suspect: suspect,
                report: report
            )
            .run()
        }
        // Trust the target's own claim: the target gets SETSLOT first, and has the higher config epoch.
        let lost = move.slots.subtracting(from.slots).subtracting(to.slots)
        guard lost.isEmpty else {
            throw .migration(.ownerChanged(slots: lost, source: source, target: target))
        }
        // The target already owns these slots; the source learned that from gossip, but still has them migrating.
        let stale = from.openSlots.filter {
            $0.direction == .migrating && $0.peer == move.target.id && move.slots.contains($0.slot)
                && to.slots.contains($0.slot) && !from.slots.contains($0.slot)
        }.map(\.slot)
        if !stale.isEmpty {
            _ = try await migrateKeys(in: stale)
            try await setSlots(
                stale,
                node: source,
                state: "NODE",
                id: move.target.id,
                ignoringError: .notAMaster
            )
        }
        let settled = move.slots.intersection(to.slots).intersection(from.slots).subtracting(set)
        if !settled.isEmpty {
            _ = try await migrateKeys(in: Array(settled))
            try await transferOwnership(of: Array(settled))
        }
        return Array(move.slots.intersection(from.slots.union(set)).subtracting(settled))
    }

    private func ownEntry(of node: NodeName) async throws(RepairError) -> ClusterNode {
        guard let own = try await connections.view(of: node).myself else {
            throw .node(.noOwnEntry(node))
        }
        return own
    }

    private func handOver(_ slots: [Int]) async -> Result<Void, RepairError> {
        do throws(RepairError) {
            return .success(try await transferOwnership(of: slots, areImporting: true))
        } catch {
            return .failure(error)
        }
    }

    /// Assigns the slots on the target, then the source, then all other masters; this order avoids redirect loops.
    ///
    /// - Parameter areImporting: whether all slots have just been opened on the target.
    private func transferOwnership(of slots: [Int], areImporting: Bool = false) async throws(RepairError) {
        try await requireEmpty(slots)
        // Before 8.0, Redis sends a packet to every node for each importing slot that it takes. So most slots are closed
        // in the same pipeline. The first slot raises the config epoch, and the packet for the last announces them all.
        let isQuiet = areImporting && connections.versions[target].map { $0.flavour == .redis && $0.major < 8 } == true
        let closed = isQuiet ? Set(slots.dropFirst().dropLast()) : []
        try await setSlots(slots, node: target, state: "NODE", id: move.target.id, lane: .handOver, closing: closed)
        // A master that gave its last slot away may have become a replica, and learns the rest from its master.
        try await setSlots(
            slots,
            node: source,
            state: "NODE",
            id: move.target.id,
            lane: .handOver,
            ignoringError: .notAMaster
        )
        // The other masters also learn the new owner from gossip; this only saves clients a redirection.
        await withTaskGroup { group in
            for other in move.others where other != source && other != target {
                group.addTask {
                    try? await setSlots(slots, node: other, state: "NODE", id: move.target.id, lane: .handOver)
                }
            }
        }
    }

    /// The final check before the source gives slots up.
    private func requireEmpty(_ slots: [Int]) async throws(RepairError) {
        let left = zip(slots, try await connections.keyCounts(in: slots, at: source, lane: .handOver)).filter { $1 > 0 }
        guard let (slot, keys) = left.first else { return }
        throw .migration(.slotNotEmpty(slot: slot, source: source, keys: keys))
    }

    private func setSlots(
        _ slots: [Int],
        node: NodeName,
        state: String,
        id: NodeID?,
        lane: RepairConnections.Lane = .main,
        closing closed: Set<Int> = [],
        ignoringError: RESPServerError.Kind? = nil
    ) async throws(RepairError) {
        if slots.isEmpty { return }
        let arguments: [RESPCommand.Argument] = [.text(state)] + (id.map { [.text($0.text)] } ?? [])
        var changes: [(slot: Int, arguments: [RESPCommand.Argument])] = []
        for slot in slots {
            if closed.contains(slot) { changes.append((slot, ["STABLE"])) }
            changes.append((slot, arguments))
        }
        let commands = changes.map { RESPCommand("CLUSTER", arguments: ["SETSLOT", .number($0)] + $1) }
        let replies = try await connections.setSlots(commands, on: node, lane: lane)
        for ((slot, _), reply) in zip(changes, replies) {
            guard let error = reply.error else { continue }
            if error.kind == ignoringError { continue }
            throw .node(.rejected(node, command: "CLUSTER SETSLOT \(slot) \(state)", reply: error))
        }
    }

    // MARK: - Stray keys

    /// Moves keys on the source whose slots belong to the target.
    private func migrateToOwner(_ slots: [Int]) async throws(RepairError) -> MigratedKeys {
        let view = try await connections.view(of: source)
        let claimed = view.myself?.slots ?? SlotSet()
        let strays = slots.filter { !claimed.contains($0) }
        let disputed = slots.filter { claimed.contains($0) }
        if !disputed.isEmpty, view[move.target.id] == nil { return try await releaseDisputed(disputed) }
        // An importing node ignores gossip about the slot's owner, even after a failover (Redis 7.2.11 and 8.8.0), and
        // MIGRATE requires the slot to have an owner.
        let unowned = strays.filter { slot in !view.nodes.contains { $0.slots.contains(slot) } }
        try await setSlots(unowned, node: source, state: "NODE", id: move.target.id)
        try await setSlots(strays, node: source, state: "IMPORTING", id: move.target.id)
        try await setSlots(disputed, node: source, state: "MIGRATING", id: move.target.id)
        let result: Result<MigratedKeys, RepairError>
        do throws(RepairError) {
            result = .success(try await migrateKeys(in: slots))
        } catch {
            result = .failure(error)
        }
        // The target's slots must not stay open on the source, but closing them may hide the remaining keys.
        let left = try await connections.keyCounts(in: strays, at: source)
        try await setSlots(strays, node: source, state: "STABLE", id: nil)
        let shown = try await connections.keyCounts(in: strays, at: source)
        try await setSlots(
            strays.indices.filter { shown[$0] < left[$0] }.map { strays[$0] },
            node: source,
            state: "IMPORTING",
            id: move.target.id
        )
        if case .success = result {
            try await requireEmpty(disputed)
            try await setSlots(disputed, node: source, state: "NODE", id: move.target.id)
        }
        return try result.get()
    }

    /// Empties and releases slots that both sides claim, when the source doesn't know the target and so can't open
    /// them.
    ///
    /// What clients write between the last MIGRATE and DELSLOTS is found afterwards, and moved as well. Until the
    /// source has released the slots, the two must not exchange gossip: the servers would drop the keys of one of them.
    private func releaseDisputed(_ slots: [Int]) async throws(RepairError) -> MigratedKeys {
        var migrated = MigratedKeys()
        let hidden = try await connections.hiddenKeyCount(at: source)
        for _ in 0..<5 {
            migrated += try await migrateKeys(in: slots)
            try await updateSourceSlots(slots, subcommand: "DELSLOTS")
            let isEmpty = try await connections.keyCounts(in: slots, at: source).allSatisfy { $0 == 0 }
            if isEmpty, try await connections.hiddenKeyCount(at: source) <= hidden { return migrated }
            try await updateSourceSlots(slots, subcommand: "ADDSLOTS")
        }
        throw .migration(.clientsKeepWriting(slots: move.slots, source: source, target: target))
    }

    private func updateSourceSlots(_ slots: [Int], subcommand word: String) async throws(RepairError) {
        let numbers = slots.map { RESPCommand.Argument.number($0) }
        let reply = try await connections.send(RESPCommand("CLUSTER", arguments: [.text(word)] + numbers), to: source)
        if let error = reply.error { throw .node(.rejected(source, command: "CLUSTER \(word)", reply: error)) }
    }
}
