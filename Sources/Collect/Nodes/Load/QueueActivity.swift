import ClusterModel

/// What the clients of a node did with any of its lists and streams during a ``QueueSearch``.
///
/// Calls are never converted to entries: one push or pop can move any number of them, and a pop none.
struct QueueActivity: Sendable {
    private let first: [String: Int]
    private var last: [String: Int] = [:]
    /// How often the counters were read before `last`; each reading is one INFO, which the later ones count.
    private var earlierReadings = 0
    /// The IDs of the connections that were seen with each command, and of those that were seen blocked in it.
    private var senders: [String: Set<Int>] = [:]
    private var blocked: [String: Set<Int>] = [:]
    /// The age of the oldest client connection in seconds; nil without CLIENT LIST.
    private(set) var oldestConnection: Int?

    private static let pops: [ListProgress.End: [String]] = [
        .head: ["lpop", "blpop"], .tail: ["rpop", "brpop", "rpoplpush", "brpoplpush"],
    ]
    private static let removalsAnywhere = ["lmove", "blmove", "lmpop", "blmpop", "lrem", "ltrim"]
    private static let deletions = ["del", "unlink", "rename", "renamenx"]
    private static let moves = ["lmove", "blmove", "rpoplpush", "brpoplpush"]
    /// The push that makes a FIFO queue with each blocking pop.
    private static let oppositePushes = ["blpop": "rpush", "brpop": "lpush", "brpoplpush": "lpush"]

    /// - Parameter calls: the counts before the first sample of the queues; nil if they could not be read.
    init(calls: [String: Int]?) { first = calls ?? [:] }

    /// - Parameter calls: the counts after the latest sample.
    mutating func update(calls: [String: Int]?) {
        last = calls ?? [:]
        earlierReadings += 1
    }

    /// Adds a reply to CLIENT LIST, from `seconds` after the first sample.
    mutating func add(_ clients: [ClientLine], after seconds: Int) {
        oldestConnection = clients.filter { $0.kind != .replica }.compactMap { $0.integer("age") }.max()
        for client in clients {
            let idleSeconds = client.integer("idle") ?? 0
            guard idleSeconds <= seconds else { continue }
            guard let id = client.integer("id"), let command = client["cmd"] else { continue }
            senders[command, default: []].insert(id)
            if client["flags"]?.contains("b") == true { blocked[command, default: []].insert(id) }
        }
    }

    /// Whether the counters were read twice, without a CONFIG RESETSTAT in between.
    ///
    /// If a reset also preceded the first reading, no counter need fall, but rcdoctor's own INFO calls are missing.
    var isCounted: Bool {
        let hasFallen = first.contains { last[$0.key, default: 0] < $0.value }
        return !first.isEmpty && !hasFallen && calls(of: "info") >= earlierReadings
    }

    /// Whether the counters go back to the creation of a group, and show no acknowledgement.
    var lacksAcknowledgements: Bool {
        isCounted && (last["xgroup|create"] ?? last["xgroup"]) != nil && (last["xack"] ?? last["xackdel"]) == nil
    }

    /// Whether clients push at both ends, so that both ends of a list may change without a consumer.
    var hasPushesAtBothEnds: Bool { calls(of: "lpush") > 0 && calls(of: "rpush") > 0 }

    /// Returns the calls that may have taken entries from a list, by command; nil if the counters are inconclusive.
    func possibleRemovals(from list: ListProgress, growth: Int) -> [String: Int]? {
        guard isCounted else { return nil }
        let commands: [String]
        if list.fixedEnds.count == 1 {
            // A pop at the fixed end would have shown.
            commands = Self.pops.filter { !list.fixedEnds.contains($0.key) }.flatMap(\.value)
        } else {
            commands = Self.pops.flatMap(\.value) + Self.deletions
        }
        var removals = (commands + Self.removalsAnywhere).filter { calls(of: $0) > 0 }
        if list.fixedEnds.count == 1 {
            removals.removeAll { servesOtherLists($0) || $0 == "lrem" && removesMovedEntries(growth: growth) }
        }
        return Dictionary(removals.map { ($0, calls(of: $0)) }) { $1 }
    }

    private func calls(of command: String) -> Int { (last[command] ?? 0).minus(first[command] ?? 0) }

    /// A client blocks only while all its lists are empty, so it does not read one that has entries.
    private func servesOtherLists(_ command: String) -> Bool {
        blocked[command] != nil && blocked[command] == senders[command]
            && Self.oppositePushes[command].map { last[$0] != nil } != false
    }

    /// A reliable queue moves each job to a second list, and removes it from there with one LREM.
    ///
    /// - Parameter growth: of the list in question; it may be that second list if it grew by the difference.
    private func removesMovedEntries(growth: Int) -> Bool {
        let moved = Self.moves.reduce(0) { $0.plus(calls(of: $1)) }
        let left = moved.minus(calls(of: "lrem"))
        // Jobs that were running at the first sample have an LREM without a move.
        return moved > 0 && left >= -2 && left.times(2) < growth
    }
}
