import ClusterModel
package import Deployment
package import Examination
package import Nodes
import Platform
import RESP

/// Counts and measures the keys of each slot, once for all scans of a command; a migration does not change the result.
package actor SlotCensus {
    /// How many keys of each slot are measured.
    private enum Depth: Int {
        case sample = 2
        case thorough = 1000
    }

    /// A pipeline keeps the server from its other clients for about a millisecond.
    private static let batchSize = 1000

    private let isThorough: Bool
    private var result: SlotSizes?

    package var isPending: Bool { result == nil }

    /// - Parameter isThorough: whether the sizes decide which slots move; otherwise a plausible sample is enough.
    package init(isThorough: Bool) { self.isThorough = isThorough }

    /// Nil unless the masters of all slots have counted their keys.
    package func sizes(in examination: Examination, access: ClusterAccess) async -> SlotSizes? {
        if let result { return result }
        let masters = examination.deployment.queried.filter { $0.isClusterMaster && !$0.servedSlots.isEmpty }
        guard masters.reduce(SlotSet(), { $0.union($1.servedSlots) }) == .all else { return nil }
        let connections = RepairConnections(access: access, examination: examination)
        let counts = await masters.limitedMap(access.maxConnections) { [isThorough] master -> Count? in
            do throws(RepairError) {
                return try await Self.count(on: master, isThorough: isThorough, connections: connections)
            } catch {
                if !Task.isCancelled { Warnings.report("the keys of \(master.name) can't be measured", error: error) }
                return nil
            }
        }
        await connections.close()

        var sizes = SlotSizes(estimatedFrom: masters)
        for (master, count) in zip(masters, counts) {
            guard let count else {
                sizes.unmeasuredMasters.append(master.name)
                continue
            }
            for slot in master.servedSlots {
                sizes.keys[slot] = count.keys[slot, default: 0]
                sizes.bytes[slot] = count.bytes[slot, default: 0]
                sizes.largestKeyBytes[slot] = count.largestKeyBytes[slot, default: 0]
            }
        }
        result = sizes
        return sizes
    }

    private struct Count {
        var keys: [Int: Int] = [:]
        var bytes: [Int: Int] = [:]
        var largestKeyBytes: [Int: Int] = [:]
        /// The slots that have more keys than were measured.
        var sampledSlots: Set<Int> = []

        var totalBytes: Int { bytes.values.reduce(0) { $0.plus($1) } }
    }

    private static func count(on master: Server, isThorough: Bool, connections: RepairConnections)
        async throws(RepairError) -> Count
    {
        // MEMORY USAGE includes a part of the hash tables, which used_memory_dataset leaves out.
        let least = master.datasetMemory / 5 * 4
        let most = (master.memory ?? 0) / 5 * 6
        if !isThorough {
            let sample = try await count(on: master, depth: .sample, connections: connections)
            if sample.totalBytes >= least, sample.totalBytes <= most { return sample }
        }
        var count = try await count(on: master, depth: .thorough, connections: connections)
        // Large keys that no sample has included can only be in the slots that were sampled.
        if count.totalBytes < least, !count.sampledSlots.isEmpty {
            let share = ((least / 4 * 5) - count.totalBytes) / count.sampledSlots.count
            for slot in count.sampledSlots { count.bytes[slot, default: 0] += share }
        }
        return count
    }

    private static func count(on master: Server, depth: Depth, connections: RepairConnections)
        async throws(RepairError) -> Count
    {
        var count = Count()
        for database in master.usedDatabases {
            func ask(_ commands: [RESPCommand]) async throws(RepairError) -> [RESPValue] {
                var replies: [RESPValue] = []
                for start in stride(from: 0, to: commands.count, by: batchSize) {
                    if Task.isCancelled { throw .interrupted }
                    let batch = Array(commands[start...].prefix(batchSize))
                    replies += try await connections.sendAll(batch, to: master.name, lane: .backup, database: database)
                }
                // A key of an open slot may have moved.
                if let error = replies.lazy.compactMap(\.error).first(where: { $0.kind != .ask }) {
                    throw .node(.errorReply(master.name, reply: error))
                }
                return replies
            }
            let slots = Array(master.servedSlots)
            let totals = try await ask(slots.map { RESPCommand("CLUSTER", "COUNTKEYSINSLOT", .number($0)) })
            var left = zip(slots, totals).map { (slot: $0, keys: Int($1.integer ?? 0)) }.filter { $0.keys > 0 }[...]
            while !left.isEmpty {
                var listed = 0
                let part = left.prefix { entry in
                    defer { listed += min(entry.keys, depth.rawValue) }
                    return listed < batchSize
                }
                left = left.dropFirst(part.count)
                let lists = try await ask(
                    part.map { RESPCommand("CLUSTER", "GETKEYSINSLOT", .number($0.slot), .number(depth.rawValue)) }
                ).map { $0.array?.compactMap(\.bytes) ?? [] }
                var sizes = try await ask(lists.joined().map { RESPCommand("MEMORY", "USAGE", .bytes($0)) })[...]
                for ((slot, keys), list) in zip(part, lists) {
                    let measured = sizes.prefix(list.count).map { Int($0.integer ?? 0) }
                    let bytes = measured.reduce(0) { $0.plus($1) }
                    count.largestKeyBytes[slot] = measured.reduce(count.largestKeyBytes[slot, default: 0], max)
                    sizes = sizes.dropFirst(list.count)
                    count.keys[slot] = count.keys[slot, default: 0].plus(keys)
                    count.bytes[slot] = count.bytes[slot, default: 0].plus(bytes.times(keys) / max(1, list.count))
                    if keys > depth.rawValue { count.sampledSlots.insert(slot) }
                }
            }
        }
        return count
    }
}
