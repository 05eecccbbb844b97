import ClusterModel
import Facts
import Platform
import RESP
import Samples
import ServerConnection

/// Queries one node for key counts, summed over its databases.
struct KeyQuery {
    private static let batch = 2048
    /// Time allowed to a busy node for a batch, or for a new connection.
    static let timeout = Duration.seconds(2)

    let connection: ServerConnection
    let node: NodeName
    /// Databases that hold keys; the server counts only the selected one.
    let databases: [Int]
    let deadline: ContinuousClock.Instant
    private let hidesKeys: Bool
    let hasSlotStats: Bool

    init(connection: ServerConnection, node: NodeSample, deadline: ContinuousClock.Instant) {
        self.connection = connection
        self.node = node.name
        databases = node.info?.databases.keys.sorted() ?? [0]
        self.deadline = deadline
        hidesKeys = node.hidesForeignKeys
        hasSlotStats = node.details?.slotStats.isEmpty == false
    }

    /// Keys in each of the slots, in their order.
    func keys(in slots: [Int]) async throws(KeyCountError) -> [Int] {
        let counts = slots.map { RESPCommand("CLUSTER", "COUNTKEYSINSLOT", .number($0)) }
        return Self.sums(try await numbers(counts), of: slots.count)
    }

    /// Keys in each of the node's own slots, and the total; the smaller total is used, since writes continue meanwhile.
    func keysAndTotal(in slots: [Int]) async throws(KeyCountError) -> (keys: [Int], total: Int) {
        // Clients that delete keys in between can make the sum too small, so a second attempt may still agree.
        for _ in 0..<3 where hasSlotStats {
            if let counts = try await completeSlotStats(of: slots) { return counts }
        }
        let size = RESPCommand("DBSIZE")
        let counts = slots.map { RESPCommand("CLUSTER", "COUNTKEYSINSLOT", .number($0)) }
        let numbers = try await numbers([size] + counts + [size])
        let total = numbers.reduce(0) { $0.plus(min($1.first ?? 0, $1.last ?? 0)) }
        return (Self.sums(numbers.map { $0.dropFirst().dropLast() }, of: slots.count), total)
    }

    /// The slot of each key on the first page of SCAN, and whether that page is the only one; nil if SCAN fails.
    func slotsOfFirstKeys(count: Int) async -> (slots: [Int], isComplete: Bool)? {
        var cursor = "0"
        guard let keys = await connection.scan(&cursor, count: count, until: nextDeadline) else { return nil }
        return (keys.map { HashSlot.of(key: $0) }, cursor == "0")
    }

    private var nextDeadline: ContinuousClock.Instant { max(deadline, connection.clock.now + Self.timeout) }

    /// Counts with one CLUSTER SLOT-STATS, which covers all databases (Valkey 9.1.0); nil unless it finds all keys.
    private func completeSlotStats(of slots: [Int]) async throws(KeyCountError) -> (keys: [Int], total: Int)? {
        let before = try await total()
        let limit = RESPCommand.Argument.number(max(1, min(slots.count, before)))
        let replies = try? await send([RESPCommand("CLUSTER", "SLOT-STATS", "ORDERBY", "KEY-COUNT", "LIMIT", limit)])
        var counts: [Int64?: Int64] = [:]
        for entry in replies?.first?.array ?? [] {
            counts[entry.array?.first?.integer] = entry.array?.last?["key-count"]?.integer
        }
        let keys = slots.map { Int(counts[Int64($0)] ?? 0) }
        let total = min(before, try await total())
        return keys.reduce(0) { $0.plus($1) } >= total ? (keys, total) : nil
    }

    private func total() async throws(KeyCountError) -> Int {
        try await numbers([RESPCommand("DBSIZE")]).joined().reduce(0) { $0.plus($1) }
    }

    /// Returns the number of keys not counted in any slot; nil if this version hides none, or the query fails.
    func hiddenKeys() async -> Int? {
        guard hidesKeys else { return nil }
        return (try? await send(HiddenKeys.commands))?.last.flatMap(HiddenKeys.count)
    }

    private static func sums(_ numbers: [some Collection<Int>], of count: Int) -> [Int] {
        numbers.reduce(into: Array(repeating: 0, count: count)) { sums, counts in
            for (index, count) in counts.enumerated() { sums[index] = sums[index].plus(count) }
        }
    }

    /// Runs the commands in each database, and returns one array of integer replies per database.
    private func numbers(_ commands: [RESPCommand]) async throws(KeyCountError) -> [[Int]] {
        var all: [[Int]] = []
        for database in databases {
            // Later queries on this connection expect the first database.
            let isFirst = database == 0
            let batch =
                isFirst
                ? commands : [RESPCommand("SELECT", .number(database))] + commands + [RESPCommand("SELECT", "0")]
            let replies: [RESPValue]
            do throws(ConnectionError) {
                replies = try await send(batch)
            } catch {
                throw KeyCountError(node, error: error)
            }
            if let refusal = replies.first(where: { $0.error != nil }) { throw KeyCountError(node, reply: refusal) }
            var numbers: [Int] = []
            for reply in isFirst ? replies[...] : replies.dropFirst().dropLast() {
                guard let number = reply.integer else { throw KeyCountError(node, reply: reply) }
                numbers.append(Int(number))
            }
            all.append(numbers)
        }
        return all
    }

    /// Thousands of queries can be slow on a busy node; the deadline is extended while it keeps responding.
    ///
    /// If the first commands are rejected, the rest are skipped: the server would count and log each rejection.
    private func send(_ commands: [RESPCommand]) async throws(ConnectionError) -> [RESPValue] {
        var replies: [RESPValue] = []
        while replies.count < commands.count, !replies.contains(where: { $0.error != nil }) {
            let part = commands[replies.count...].prefix(replies.isEmpty ? 2 : Self.batch)
            replies += try await connection.send(Array(part), deadline: nextDeadline)
        }
        return replies
    }
}

/// Why the keys of a node were not counted.
struct KeyCountError: Error {
    /// Nil if interrupted, which is reported once for all nodes.
    let fact: CollectionFact?

    private init(_ fact: CollectionFact?) {
        self.fact = fact
    }

    init(_ node: NodeName, error: ConnectionError) {
        let status: CollectionStatus? =
            switch error.kind {
            case .cancelled: nil
            case .replyTimedOut: .timedOut
            default: .unreachable
            }
        self.init(status.map { Self.fact(node, status: $0, detail: "\(error) \(Self.consequence)") })
    }

    /// For a reply that is not a number.
    init(_ node: NodeName, reply: RESPValue) {
        let refusal = reply.error.map(String.init(describing:)) ?? "no key count"
        self.init(Self.fact(node, status: CollectionStatus(refusal: refusal), detail: refusal))
    }

    static func noConnection(_ node: NodeName) -> KeyCountError {
        KeyCountError(
            fact(node, status: .unreachable, detail: "\(node) did not accept a connection. \(consequence)")
        )
    }

    private static func fact(_ node: NodeName, status: CollectionStatus, detail: String) -> CollectionFact {
        CollectionFact(node: node, collector: .slotKeys, status: status, detail: detail)
    }

    private static let consequence =
        "Its keys were not counted, and it was not checked for keys in slots that it does not own."
}
