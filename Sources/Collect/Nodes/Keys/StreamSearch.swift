import ClusterModel
import Facts
import Platform
import RESP
import Samples
import ServerConnection

/// Reads the state of consumer groups, on masters whose command statistics show that they have any.
///
/// The reply to XINFO STREAM contains two entries, so it is asked only where ``GroupProgress`` needs it.
struct StreamSearch {
    private static let pages = 20
    /// The limit on streams per node, and on groups per stream.
    private static let maxCount = 10
    /// Larger entries would load the server, and a reply beyond our limit ends the connection.
    private static let maxEntryBytes = 64 << 10

    let pool: ConnectionPool
    let deadline: ContinuousClock.Instant

    func search(_ nodes: [NodeSample]) async -> [ConsumerGroupFact] {
        let byNode = await nodes.filter(Self.isWorthSearching).concurrentMap { node -> [ConsumerGroupFact] in
            await pool.withConnection(to: node.endpoint, until: deadline) { connection in
                var facts: [ConsumerGroupFact] = []
                for key in await streams(connection) {
                    facts += await groups(of: key, node: node, connection: connection)
                }
                return facts
            } ?? []
        }
        return byNode.joined().sorted { ($0.node, $0.slot) < ($1.node, $1.slot) }
    }

    private func streams(_ connection: ServerConnection) async -> ArraySlice<[UInt8]> {
        var keys: [[UInt8]] = []
        var cursor = "0"
        for _ in 0..<Self.pages {
            guard let page = await connection.scan(&cursor, type: "stream", until: deadline) else { break }
            keys += page
            if cursor == "0" || keys.count >= Self.maxCount { break }
        }
        return keys.prefix(Self.maxCount)
    }

    private func groups(of key: [UInt8], node: NodeSample, connection: ServerConnection) async -> [ConsumerGroupFact] {
        guard let info = node.info,
            let length = await ask(RESPCommand("XLEN", .bytes(key)), connection: connection)?.integer,
            var groups = await ask(RESPCommand("XINFO", "GROUPS", .bytes(key)), connection: connection)?.array
        else { return [] }
        var stream: RESPValue?
        // Reread the groups after the stream; otherwise an up-to-date group could appear to be behind its start.
        let both = [RESPCommand("XINFO", "STREAM", .bytes(key)), RESPCommand("XINFO", "GROUPS", .bytes(key))]
        if groups.contains(where: { GroupProgress.needsStream(group: $0, length: Int(length)) }),
            node.details?.mayRead(with: ["xinfo|stream", "memory|usage"]) == true,
            let bytes = await ask(RESPCommand("MEMORY", "USAGE", .bytes(key)), connection: connection)?.integer,
            bytes / max(1, length) <= Self.maxEntryBytes,
            let replies = try? await connection.send(both, deadline: deadline), let later = replies.last?.array
        {
            stream = replies.first
            groups = later
        }
        var facts: [ConsumerGroupFact] = []
        for group in groups.prefix(Self.maxCount) {
            guard let name = group["name"]?.bytes, let consumers = group["consumers"]?.integer else { continue }
            let list = RESPCommand("XINFO", "CONSUMERS", .bytes(key), .bytes(name))
            let members = consumers > 1000 ? nil : await ask(list, connection: connection)?.array
            // Each is an ID, its consumer, the idle time and the number of deliveries.
            let pending = await ask(
                RESPCommand("XPENDING", .bytes(key), .bytes(name), "-", "+", "10"),
                connection: connection
            )
            let oldest = (pending?.array ?? []).compactMap(\.array).filter { $0.count == 4 }
            let progress = GroupProgress(group: group, stream: stream, length: Int(length), server: info)
            facts.append(
                ConsumerGroupFact(
                    node: node.name,
                    slot: HashSlot.of(key: key),
                    length: Int(length),
                    lag: progress.lag,
                    missed: progress.missed,
                    beforeStart: progress.isBeforeStart,
                    hasUnread: progress.hasUnread,
                    trimmed: progress.isTrimmed,
                    pending: Int(group["pending"]?.integer ?? 0),
                    consumers: Int(consumers),
                    idleSeconds: members?.compactMap { $0["idle"]?.integer }.min().map { Int($0 / 1000) },
                    pendingSeconds: oldest.compactMap { $0[2].integer }.max().map { Int($0 / 1000) },
                    deliveries: oldest.compactMap { $0[3].integer }.max().map(Int.init),
                    positionSeconds: group["last-delivered-id"]?.string.flatMap { Int($0.prefix { $0 != "-" }) }
                        .map { $0 / 1000 }
                )
            )
        }
        return facts
    }

    private func ask(_ command: RESPCommand, connection: ServerConnection) async -> RESPValue? {
        try? await connection.send([command], deadline: deadline).first
    }

    private static func isWorthSearching(_ node: NodeSample) -> Bool {
        guard node.state == .answered, node.info?.role == .master, let details = node.details,
            details.commandStats.contains(where: {
                // A former replica has received the reads as XCLAIM.
                ["cmdstat_xreadgroup", "cmdstat_xclaim"].contains($0.field) || $0.field.hasPrefix("cmdstat_xgroup")
            })
        else { return false }
        return details.mayRead(with: ["scan", "xlen", "xinfo|groups", "xinfo|consumers", "xpending"])
    }
}
