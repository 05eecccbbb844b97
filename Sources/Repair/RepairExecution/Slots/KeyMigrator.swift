import ClusterModel
import Deployment
import Foundation
import Gate
import Platform
import RESP
import RepairPlanning

/// Moves the keys of open slots with MIGRATE, in batches bounded by count and bytes; a big key goes alone.
///
/// MIGRATE blocks the source while it runs, so the bounds limit how long a client may have to wait. A server runs a
/// pipeline without serving the cluster bus in between, so at most two MIGRATE commands are in flight.
///
/// Like MIGRATE, each migrator works on one database. Names of keys are user data, and appear in no error.
struct KeyMigrator {
    /// The maximum number of keys to list per slot in one request.
    static let maxListedKeys = 1_000
    static let maxBatchKeys = 400
    static let maxBatchBytes = 256 << 10
    static let maxGroupBytes = 1 << 20
    /// How many quarter-second waits are allowed for a slot to be served.
    private static let maxWaits = 40
    /// A part of the name of every duplicate that is kept.
    static let duplicateMark = "rcdoctor-duplicate"

    let connections: RepairConnections
    let move: SlotMove
    var database = 0
    /// See `RepairOptions.keepsDuplicates`.
    var keepsDuplicates = false
    /// Gets the keys that a MIGRATE which has timed out may have brought back.
    var suspect: @Sendable (_ keys: [[UInt8]], _ database: Int) -> Void = { _, _ in }

    private var source: NodeName { move.source.node }
    private var target: NodeName { move.target.node }

    /// - Parameter known: an earlier survey of the slots, if any.
    func migrateKeys(in slots: [Int], known: KeySurvey? = nil) async throws(RepairError) -> MigratedKeys {
        var known = known
        let login = await connections.migrateCredentials(for: target)
        var migrated = MigratedKeys()
        var left = slots
        var previous: [[[UInt8]]] = []
        while !left.isEmpty {
            let survey: KeySurvey
            if let first = known { survey = first } else { survey = try await self.survey(left) }
            // A survey from before the slots were opened may miss later writes, so each slot is listed again.
            let isEarly = known != nil
            known = nil
            // Skip keys whose values differ between the source and the target.
            let lists = survey.lists.map { keys in keys.filter { migrated.conflicts[$0] == nil } }
            guard isEarly || lists != previous || lists.allSatisfy(\.isEmpty) else {
                throw .migration(.keysRemain(source: source, target: target))
            }
            previous = isEarly ? [] : lists
            var batches: [KeyBatch] = []
            var open: [Int] = []
            for (index, slot) in left.enumerated() {
                let fresh = zip(survey.lists[index], survey.sizes[index]).filter { migrated.conflicts[$0.0] == nil }
                if fresh.isEmpty { continue }
                open.append(slot)
                batches += KeyBatch.split(fresh.map(\.0), sizes: fresh.map(\.1))
            }
            try requireShortTransfer(of: batches.map(\.bytes).max() ?? 0)
            try await connections.requireRoom(for: batches.reduce(0) { $0.plus($1.bytes) }, at: target)
            if try await connections.evicts(target) {
                // Check before each group: the target's clients keep writing, and keys may take more memory there.
                for group in KeyBatch.groups(batches) {
                    try await connections.requireRoom(for: group.reduce(0) { $0.plus($1.bytes) }, at: target)
                    migrated += try await send(group, login: login)
                }
            } else {
                migrated += try await send(batches, login: login)
            }
            // No MIGRATE is in flight now, so a comparison may lose its connection to an oversized reply.
            while let batch = migrated.duplicates.popLast() {
                migrated += try await resolveDuplicate(batch, login: login)
            }
            migrated.moved += batches.reduce(0) { $0 + $1.keys.count }
            if !isEarly { left = open }
        }
        return migrated
    }

    /// Throws if a key of this size may block the source and the target for more than half of the node timeout.
    func requireShortTransfer(of bytes: Int) throws(RepairError) {
        guard let key = OversizedKey(bytes: bytes, on: source, nodeTimeout: connections.nodeTimeout) else { return }
        throw .migration(.keyTooLarge(key))
    }

    /// Lists up to ``maxListedKeys`` keys of each slot, with their sizes.
    func survey(
        _ slots: [Int],
        lane: RepairConnections.Lane = .main
    ) async throws(RepairError) -> KeySurvey {
        var survey = KeySurvey()
        survey.lists = try await keys(of: slots, lane: lane)
        // One pipeline for all slots: round trips dominate the cost.
        var sizes = try await sizes(Array(survey.lists.joined()), on: lane)[...]
        for list in survey.lists {
            survey.sizes.append(Array(sizes.prefix(list.count)))
            sizes = sizes.dropFirst(list.count)
        }
        return survey
    }

    private func keys(
        of slots: [Int],
        lane: RepairConnections.Lane,
        limit: Int = maxListedKeys
    ) async throws(RepairError) -> [[[UInt8]]] {
        let commands = slots.map { RESPCommand("CLUSTER", "GETKEYSINSLOT", .number($0), .number(limit)) }
        let replies: [RESPValue]
        do throws(RepairError) {
            replies = try await connections.sendAll(commands, to: source, lane: lane, database: database)
        } catch {
            // The names of the keys may be long.
            guard case .node(.oversizedReply) = error, limit > 1 else { throw error }
            return try await keys(of: slots, lane: lane, limit: max(1, limit / 10))
        }
        var lists: [[[UInt8]]] = []
        for reply in replies {
            guard let keys = reply.array?.compactMap(\.bytes) else {
                throw .migration(.keysNotListed(source: source, reply: reply))
            }
            lists.append(keys)
        }
        return lists
    }

    /// Bytes of each key in memory; nil where the server can't tell (before 4.0) or the key is missing.
    private func sizes(
        _ keys: [[UInt8]],
        on lane: RepairConnections.Lane
    ) async throws(RepairError) -> [Int?] {
        if keys.isEmpty { return [] }
        // By default the server estimates a collection from five elements, which is too rough if the target evicts.
        let evicts = try await connections.evicts(target)
        // Stray keys are in slots that the source is importing.
        let asking = move.kind == .keys ? [RESPCommand("ASKING")] : []
        let usage: [RESPCommand.Argument] = ["MEMORY", "USAGE"]
        let options: [RESPCommand.Argument] = evicts ? ["SAMPLES", "0"] : []
        let queries = keys.map { RESPCommand(argv: usage + [.bytes($0)] + options) }
        let all = try await connections.sendAll(
            asking.isEmpty ? queries : queries.flatMap { asking + [$0] },
            to: source,
            lane: lane,
            database: database,
            within: .seconds(60)
        )
        let replies = stride(from: asking.count, to: all.count, by: asking.count + 1).map { all[$0] }
        // ASK: a client has deleted the key.
        if evicts, replies.contains(where: { $0.error.map { $0.kind != .ask } ?? false }) {
            try await requireRoomForAll(lane: lane)
        }
        return replies.map { $0.integer.map(Int.init) }
    }

    /// Requires room for the source's complete dataset, the upper bound for keys that can't be measured.
    private func requireRoomForAll(lane: RepairConnections.Lane) async throws(RepairError) {
        let info = InfoText(
            try await connections.send(RESPCommand("INFO", "memory"), to: source, lane: lane).string ?? ""
        )
        do {
            try await connections.requireRoom(for: info.integer("used_memory_dataset") ?? .max, at: target)
        } catch {
            throw .migration(.keysNotMeasured(source: source, cause: error))
        }
    }

    // MARK: - MIGRATE and its errors

    /// Sends the batches in order; after an error, nothing more is sent until that error is handled.
    private func send(_ batches: [KeyBatch], login: [RESPCommand.Argument]) async throws(RepairError) -> MigratedKeys {
        var migrated = MigratedKeys()
        var remaining = batches[...]
        while !remaining.isEmpty {
            let count = remaining.prefix(2).contains(where: \.isSentAlone) ? 1 : 2
            let pair = Array(remaining.prefix(count))
            remaining = remaining.dropFirst(count)
            let replies = try await connections.sendAll(
                pair.map { migrateCommand(for: $0, login: login) },
                to: source,
                database: database,
                within: replyTimeout(for: pair)
            )
            for (batch, reply) in zip(pair, replies) {
                guard let error = reply.error else { continue }
                migrated += try await handleRejection(batch, error: error, login: login)
            }
        }
        return migrated
    }

    /// The timeout of MIGRATE applies to each read and write, so a transfer that makes progress can take longer.
    private func replyTimeout(for batches: [KeyBatch]) -> Duration {
        connections.nodeTimeout + .seconds(10) + .milliseconds(batches.reduce(0) { $0 + $1.bytes / 2048 })
    }

    private func migrateCommand(for batch: KeyBatch, login: [RESPCommand.Argument], replace: Bool = false)
        -> RESPCommand
    {
        var arguments: [RESPCommand.Argument] = [
            .text(move.target.address.host), .number(move.target.address.port), "", .number(database),
            .number(Int(batch.timeout(below: connections.nodeTimeout).milliseconds)),
        ]
        if replace { arguments.append("REPLACE") }
        return RESPCommand("MIGRATE", arguments: arguments + login + ["KEYS"] + batch.keys.map { .bytes($0) })
    }

    /// Handles a rejected batch: retries it, or records that the target has its key too.
    private func handleRejection(
        _ batch: KeyBatch,
        error: RESPServerError,
        login: [RESPCommand.Argument]
    ) async throws(RepairError) -> MigratedKeys {
        if error.kind == .transferFailed {
            let (delivered, remaining) = await settle(batch)
            guard batch.attempts < 3 else {
                throw .migration(.keyRejected(source: source, target: target, bytes: batch.bytes, reply: error))
            }
            // The source has been blocked, and has to answer its peers first.
            await connections.clock.waitUninterruptibly(for: min(.seconds(1), connections.nodeTimeout / 4))
            let duplicates = delivered.map { KeyBatch(keys: [$0], bytes: batch.bytes, attempts: batch.attempts + 1) }
            var migrated = MigratedKeys(duplicates: duplicates)
            let again = KeyBatch(keys: remaining, bytes: batch.bytes, attempts: batch.attempts + 1)
            if !remaining.isEmpty { migrated += try await send([again], login: login) }
            return migrated
        }
        // The owner has just got the slot, and does not serve it yet.
        if error.kind == .clusterDown, batch.waits < Self.maxWaits, !Task.isCancelled {
            var again = batch
            again.waits += 1
            await connections.clock.wait(for: .milliseconds(250))
            return try await send([again], login: login)
        }
        if batch.keys.count > 1 {
            // Some keys have moved; retry one by one to find those that failed.
            return try await send(batch.keys.map { KeyBatch(keys: [$0], bytes: batch.bytes) }, login: login)
        }
        if error.kind == .keyExists { return MigratedKeys(duplicates: [batch]) }
        throw .migration(.keyRejected(source: source, target: target, bytes: batch.bytes, reply: error))
    }

    /// Ends a transfer that has timed out, and finds out which of its keys have reached the target.
    ///
    /// If the transfer can't be ended, the other keys may still arrive.
    private func settle(_ batch: KeyBatch) async -> (delivered: [[UInt8]], remaining: [[UInt8]]) {
        let isCutOff = await StalledTransfer(move: move, connections: connections).cutOff()
        let queries = batch.keys.map { RESPCommand("EXISTS", .bytes($0)) }
        guard let replies = try? await connections.sendAsking(queries, to: target, database: database),
            replies.allSatisfy({ $0.integer != nil })
        else {
            suspect(batch.keys, database)
            return ([], batch.keys)
        }
        let found = zip(batch.keys, replies)
        let remaining = found.filter { $1.integer == 0 }.map(\.0)
        if !isCutOff, !remaining.isEmpty { suspect(remaining, database) }
        return (found.filter { $1.integer == 1 }.map(\.0), remaining)
    }

    // MARK: - Keys that both sides have

    /// Merges identical copies of a key; others are renamed or recorded as a conflict.
    private func resolveDuplicate(_ batch: KeyBatch, login: [RESPCommand.Argument]) async throws(RepairError)
        -> MigratedKeys
    {
        let key = batch.keys[0]
        let comparison = KeyComparison(
            connections: connections,
            key: key,
            source: source,
            target: target,
            database: database
        )
        let outcome = await comparison.run(bytes: batch.bytes)
        if Task.isCancelled { throw RepairError.interrupted }
        if case .deleted = outcome {
            suspect([key], database)
            return MigratedKeys()
        }
        // Clients read the key on the migrating node while it exists there, so rename it on the importing node.
        let importer = try await importingNode(of: HashSlot.of(key: key))
        guard case .equal = outcome else {
            guard keepsDuplicates, let importer else { return MigratedKeys(conflicts: [key: outcome]) }
            try await rename(key, at: importer)
            return importer == target ? try await send([batch], login: login) : MigratedKeys()
        }
        let replies =
            importer == target
            ? try await connections.sendAll(
                [migrateCommand(for: batch, login: login, replace: true)],
                to: source,
                database: database,
                within: replyTimeout(for: [batch])
            ) : try await connections.sendAsking([RESPCommand("DEL", .bytes(key))], to: source, database: database)
        if let error = replies.first?.error {
            throw .duplicates(.notMerged(source: source, target: target, reply: error))
        }
        if replies.first?.string == "NOKEY" { suspect([key], database) }
        return MigratedKeys(merged: 1)
    }

    /// The node that does not claim the slot; nil if both nodes claim it, since both may then have clients.
    func importingNode(of slot: Int) async throws(RepairError) -> NodeName? {
        for node in [target, source] where try await connections.view(of: node).myself?.slots.contains(slot) == false {
            return node
        }
        return nil
    }

    /// Renames a key to `{TAG}rcdoctor-duplicate:UNIX-TIME:KEY`, where the tag keeps it in its slot.
    private func rename(_ key: [UInt8], at node: NodeName) async throws(RepairError) {
        let slot = HashSlot.of(key: key)
        let tag = (0...).first { HashSlot.of(key: Array(String($0).utf8)) == slot } ?? 0
        let name = Array("{\(tag)}\(Self.duplicateMark):\(Int(Date.now.timeIntervalSince1970)):".utf8) + key
        // An importing node replies to RENAME with TRYAGAIN unless both keys exist.
        for command in [RESPCommand("SET", .bytes(name), "", "NX"), RESPCommand("RENAME", .bytes(key), .bytes(name))] {
            let reply = try await connections.sendAsking([command], to: node, database: database)[0]
            guard reply.isOK else {
                throw .duplicates(.notRenamed(node, errorCode: reply.error?.code))
            }
        }
        Warnings.report(
            "the renamed duplicate keys are in database \(database) on \(target). To list them, use redis-cli "
                + "--scan --pattern '*\(Self.duplicateMark):*' on that database"
        )
    }
}

/// What became of the keys that were to be moved.
struct MigratedKeys: Sendable {
    var moved = 0
    /// Identical duplicates that were merged.
    var merged = 0
    /// Single keys that both sides have, and that are yet to be compared.
    var duplicates: [KeyBatch] = []
    /// Duplicates that differ, or can't be compared.
    var conflicts: [[UInt8]: KeyComparison.Outcome] = [:]

    static func += (sum: inout MigratedKeys, more: MigratedKeys) {
        sum.moved += more.moved
        sum.merged += more.merged
        sum.duplicates += more.duplicates
        sum.conflicts.merge(more.conflicts) { $1 }
    }
}
