import ClusterModel
import Facts
import RESP
import ServerConnection

/// Looks for a single key, or a group of keys, that dominates a master's memory.
///
/// Only where that is likely and cheap: the master is nearly full, or has a lot of data in few keys.
struct KeySearch {
    /// Minimum size of interest; smaller keys can't fill a server.
    private static let least = 8 << 20
    private static let minIfFull = 2 << 20
    private static let groupedKeys = 2_000
    private static let fewKeys = 1_000
    private static let maxKeys = 20_000
    /// Where keys are as large as this on average, one of them may be far larger.
    private static let largeMean = 4_096

    let pool: ConnectionPool
    let deadline: ContinuousClock.Instant

    typealias Found = (node: String, key: LargestKeyFact?, group: KeyGroupFact?, commands: Int)

    func search(_ nodes: [NodeSample]) async -> [Found] {
        let found: [Found] = await withTaskGroup(of: Found?.self) { group in
            for node in nodes where Self.isWorthSearching(node) {
                group.addTask {
                    await pool.with(node.endpoint, until: deadline) { await largest(of: node, over: $0) } ?? nil
                }
            }
            return await group.reduce(into: []) { if let found = $1 { $0.append(found) } }
        }
        return found.sorted { $0.node < $1.node }
    }

    private func largest(of node: NodeSample, over connection: ServerConnection) async -> Found? {
        let isFull = Self.isFull(node)
        let isGrouping = isFull && node.details?.mayRead(with: ["ttl"]) == true
        var groups = KeyGroups()
        let first = RESPCommand("SELECT", "0")
        var best: LargestKeyFact?
        var searched = 0
        for database in node.info?.databases.keys.sorted() ?? [] {
            if database != 0 {
                _ = try? await connection.send([RESPCommand("SELECT", .number(database))], deadline: deadline)
            }
            var cursor = "0"
            repeat {
                guard let names = await connection.scan(&cursor, until: deadline) else { return nil }
                let keys = names.map { RESPCommand.Argument.bytes($0) }
                let usage = keys.map { RESPCommand("MEMORY", "USAGE", $0) }
                guard let sizes = try? await connection.send(usage, deadline: deadline) else { return nil }
                if isGrouping, searched < Self.groupedKeys {
                    let lifetimes = try? await connection.send(keys.map { RESPCommand("TTL", $0) }, deadline: deadline)
                    for (name, (size, lifetime)) in zip(names, zip(sizes, lifetimes ?? [])) {
                        groups.add(name, bytes: Int(size.integer ?? 0), expires: lifetime.integer != -1)
                    }
                }
                searched += keys.count
                if let (place, bytes) = Self.peak(sizes),
                    bytes > best?.bytes ?? (isFull ? Self.minIfFull : Self.least)
                {
                    let kind = try? await connection.send([RESPCommand("TYPE", keys[place])], deadline: deadline)
                    best = LargestKeyFact(
                        node: node.name,
                        database: database,
                        kind: kind?.first?.string ?? "key",
                        bytes: bytes,
                        searched: 0
                    )
                }
            } while cursor != "0" && searched < Self.maxKeys
            // Later queries on this connection expect the first database.
            if database != 0 { _ = try? await connection.send([first], deadline: deadline) }
        }
        best?.searched = searched
        return (
            node.name, best, groups.largest(on: node.name),
            searched + (isGrouping ? min(searched, Self.groupedKeys) : 0)
        )
    }

    private static func peak(_ sizes: [RESPValue]) -> (place: Int, bytes: Int)? {
        sizes.enumerated().map { ($0, Int($1.integer ?? 0)) }.max { $0.1 < $1.1 }
    }

    private static func isFull(_ node: NodeSample) -> Bool {
        let limit = node.info?.integer("maxmemory") ?? 0
        return limit > 0 && (node.info?.integer("used_memory") ?? 0) > limit / 10 * 9
    }

    private static func isWorthSearching(_ node: NodeSample) -> Bool {
        guard node.state == .answered, !node.isSentinel, let info = node.info, info["role"] == "master",
            info.integer("loading") != 1,
            !node.refusals.values.contains(where: { $0.hasPrefix("NOPERM") }),
            let data = info.integer("used_memory_dataset"), data >= (isFull(node) ? minIfFull : least)
        else { return false }
        let keys = info.databases.values.reduce(0) { $0.plus($1) }
        return isFull(node) || keys <= fewKeys || keys <= maxKeys && data / keys >= largeMean
    }
}
