import ClusterModel
import Facts
import Keyspace
import RESP
import ServerConnection

/// Samples a master's lists and streams twice to find those without a consumer (6.0+).
///
/// A producer changes one end of a list and a consumer the other, whether it blocks or polls.
struct QueueSearch: Sendable {
    private struct Queue: Sendable {
        let database: Int
        let name: [UInt8]
        let kind: String
        var length = 0
        /// Hashes of both ends of a list, or of the positions of a stream's groups.
        var marks: [Int] = []
    }

    private var queues: [Queue] = []
    private let started = ContinuousClock.now

    /// Larger entries would load the server, and a reply beyond our limit ends the connection.
    private static let maxEntryBytes = 64 << 10
    private static let (maxPages, maxCandidates, maxQueues) = (50, 200, 10)

    init(of node: NodeSample, over connection: ServerConnection, until deadline: ContinuousClock.Instant) async {
        for database in (node.info?.databases ?? [:]).keys.sorted() {
            guard await Self.select(database, connection: connection, until: deadline) else { break }
            for kind in ["list", "stream"] {
                var (cursor, names): (String, [[UInt8]]) = ("0", [])
                for _ in 0..<Self.maxPages {
                    guard let page = await connection.scan(&cursor, type: kind, until: deadline) else { break }
                    names += page
                    if cursor == "0" || names.count >= Self.maxCandidates { break }
                }
                names = Array(names.prefix(Self.maxCandidates))
                let lengths = try? await connection.send(
                    names.map { Self.length(of: $0, kind: kind) },
                    deadline: deadline
                )
                queues += zip(names, lengths ?? []).map {
                    Queue(database: database, name: $0, kind: kind, length: Int($1.integer ?? 0))
                }
            }
        }
        let longest = queues.filter { $0.length > 0 }.sorted { $0.length > $1.length }.prefix(Self.maxQueues)
        queues = await Self.read(Array(longest), connection: connection, until: deadline)
    }

    /// - Parameter trims: the number of LTRIM calls on any list since the first sample.
    func facts(
        of node: String,
        trims: Int,
        includesUserData: Bool,
        over connection: ServerConnection,
        until deadline: ContinuousClock.Instant
    ) async -> [QueueFact] {
        zip(queues, await Self.read(queues, connection: connection, until: deadline)).filter { $1.length > 0 }.map {
            before,
            now in
            let changed = zip(before.marks, now.marks).count { $0 != $1 }
            let isConsumed = now.length < before.length || changed >= (now.kind == "list" ? 2 : 1)
            let growth = now.length.minus(before.length)
            let isHidden = now.kind == "list" && !isConsumed && growth > 0 && (changed == 0 || trims * 2 >= growth)
            return QueueFact(
                node: node,
                database: now.database,
                keys: includesUserData ? KeyName(now.name).description : nil,
                kind: now.kind,
                length: now.length,
                growth: growth,
                consumed: now.marks.isEmpty || before.marks.isEmpty || isHidden ? nil : isConsumed,
                seconds: Int(((.now - started) / .seconds(1)).rounded())
            )
        }
    }

    /// Reads the current state of the queues, stopping when the node fails to answer.
    private static func read(_ queues: [Queue], connection: ServerConnection, until deadline: ContinuousClock.Instant)
        async -> [Queue]
    {
        var result: [Queue] = []
        for var queue in queues {
            let key = RESPCommand.Argument.bytes(queue.name)
            guard await select(queue.database, connection: connection, until: deadline) else { break }
            var questions = [RESPCommand("XINFO", "GROUPS", key)]
            if queue.kind == "list" {
                let size = try? await connection.send([RESPCommand("MEMORY", "USAGE", key)], deadline: deadline).first?
                    .integer
                let isSmall = size.map { Int($0) / max(1, queue.length) <= maxEntryBytes } ?? false
                questions = isSmall ? [RESPCommand("LINDEX", key, "0"), RESPCommand("LINDEX", key, "-1")] : []
            }
            guard
                let replies = try? await connection.send(
                    [length(of: queue.name, kind: queue.kind)] + questions,
                    deadline: deadline
                )
            else { break }
            queue.length = Int(replies.first?.integer ?? 0)
            queue.marks =
                queue.kind == "list"
                ? replies.dropFirst().compactMap { $0.bytes?.hashValue }
                : replies.last?.array?.compactMap { $0["last-delivered-id"]?.string?.hashValue } ?? []
            result.append(queue)
        }
        return result
    }

    private static func length(of name: [UInt8], kind: String) -> RESPCommand {
        RESPCommand(kind == "list" ? "LLEN" : "XLEN", .bytes(name))
    }

    private static func select(_ database: Int, connection: ServerConnection, until deadline: ContinuousClock.Instant)
        async -> Bool
    {
        (try? await connection.send([RESPCommand("SELECT", .number(database))], deadline: deadline))?.first?.isOK
            == true
    }
}
