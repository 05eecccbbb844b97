import ClusterModel
import Facts
import Keyspace
import Platform
import RESP
import Samples
import ServerConnection

/// Samples a master's lists and streams before and after a measurement, to find those that are stuck (6.0+).
///
/// An entry that is pushed and popped between two samples leaves no trace in its list. So a list counts as unread only
/// if the node ran no command that may have taken from it.
struct QueueSearch: Sendable {
    private struct Key: Sendable {
        let database: Int
        let name: [UInt8]
        /// At the first sample.
        var length: Int
    }

    private typealias List = (key: Key, progress: ListProgress)

    /// The commands that were denied or renamed, such as `XINFO GROUPS`.
    private(set) var refused: Set<String> = []
    private var lists: [List] = []
    private var streams: [(key: Key, sample: StreamSample)] = []
    private var activity: QueueActivity
    private let clientCount: Int
    private let clock: any MonotonicClock
    private let started: ContinuousClock.Instant

    private static let maxPages = 50
    private static let maxCandidates = 200
    private static let maxQueues = 10
    /// An ambiguous growing list is resampled, to catch a worker popping from it or blocking on another list.
    private static let maxSamples = 10
    private static let interval = Duration.milliseconds(70)
    /// The lines of CLIENT LIST in all samples together; more would stall the server.
    private static let maxClientLines = 10_000

    /// Whether a scan has seen any sign of lists, streams or a subscriber with unread messages on a node.
    static func isWorthMeasuring(_ node: NodeSample) -> Bool {
        guard let details = node.details, !details.commandStats.isEmpty else { return true }
        // After a restart or a reset, the counters no longer show how the keys were written.
        let signs = ["push", "cmdstat_x", "restore", "resetstat"]
        return node.info?.integer("rdb_last_load_keys_loaded") != 0
            || details.commandStats.contains { entry in signs.contains { entry.field.contains($0) } }
            || details.clients.contains {
                let outputBytes = $0.outputBytes ?? 0
                let subscriptions = $0.subscriptions ?? 0
                return outputBytes > 0 && subscriptions > 0
            }
    }

    /// Finds the longest lists and streams, and takes their first sample.
    init(of node: NodeSample, over connection: ServerConnection, until deadline: ContinuousClock.Instant) async {
        var reader = QueueReader(connection: connection, deadline: deadline)
        let listKeys = await Self.longest(ofType: "list", on: node, with: &reader)
        let streamKeys = await Self.longest(ofType: "stream", on: node, with: &reader)
        activity = QueueActivity(calls: await reader.calls())
        clientCount = node.info?.integer("connected_clients") ?? 0
        clock = connection.clock
        started = clock.now
        for var key in listKeys where await reader.select(key.database) {
            var progress = ListProgress()
            guard await progress.read(key.name, with: &reader), progress.length > 0 else { continue }
            key.length = progress.length
            lists.append((key, progress))
        }
        for key in streamKeys where await reader.select(key.database) {
            if let sample = await StreamSample(key.name, with: &reader) { streams.append((key, sample)) }
        }
        refused = reader.refused
    }

    /// Samples the queues again; those that are empty by now, or can't be read, have no row.
    mutating func facts(
        of node: NodeName,
        includesUserData: Bool,
        over connection: ServerConnection,
        until deadline: ContinuousClock.Instant
    ) async -> [QueueFact] {
        guard !lists.isEmpty || !streams.isEmpty else { return [] }
        var reader = QueueReader(connection: connection, deadline: deadline)
        await resample(with: &reader)
        func row(_ key: Key, kind: String, length: Int, growth: Int) -> QueueFact {
            QueueFact(
                node: node,
                database: key.database,
                keys: includesUserData ? KeyName(key.name).description : nil,
                kind: kind,
                length: length,
                growth: growth,
                seconds: seconds
            )
        }
        var facts = lists.map { key, progress in
            var fact = row(key, kind: "list", length: progress.length, growth: progress.length.minus(key.length))
            (fact.consumed, fact.unaccounted) = verdict(on: (key, progress))
            return fact
        }
        for (key, before) in streams where await reader.select(key.database) {
            guard let now = await StreamSample(key.name, with: &reader) else { continue }
            let stream = row(key, kind: "stream", length: now.length, growth: now.growth(since: before))
            facts += now.facts(of: stream, since: before, activity: activity, includesUserData: includesUserData)
        }
        refused.formUnion(reader.refused)
        return facts.filter { $0.length > 0 }
    }

    private var seconds: Int { Int(((clock.now - started) / .seconds(1)).rounded()) }

    /// Samples the lists, the clients and the counters, for at most a third of the time that is left.
    private mutating func resample(with reader: inout QueueReader) async {
        let end = clock.now + (reader.deadline - clock.now) / 3
        var withoutClients = activity
        for count in 1...Self.maxSamples {
            var current: [List] = []
            for var list in lists where await reader.select(list.key.database) {
                if await list.progress.read(list.key.name, with: &reader) { current.append(list) }
            }
            lists = current
            if clientCount.times(count) <= Self.maxClientLines, !reader.refused.contains("CLIENT LIST"),
                let text = await reader.ask(RESPCommand("CLIENT", "LIST"))?.string
            {
                activity.add(ClientLine.parse(text, maxCount: Self.maxClientLines * 2), after: seconds)
            }
            let calls = await reader.calls()
            activity.update(calls: calls)
            withoutClients.update(calls: calls)
            // One CLIENT LIST can miss a worker, so only the counters end the sampling early.
            let isInDoubt = lists.contains { key, progress in
                let growth = progress.length.minus(key.length)
                return growth > 0 && !progress.hasShrunk && progress.fixedEnds.count == 1
                    && withoutClients.possibleRemovals(from: progress, growth: growth)?.isEmpty == false
            }
            guard isInDoubt, clock.now < end, await clock.wait(for: Self.interval) else { return }
        }
    }

    private func verdict(on list: List) -> (isConsumed: Bool?, unaccounted: String?) {
        if list.progress.hasShrunk { return (true, nil) }
        let growth = list.progress.length.minus(list.key.length)
        guard let removals = activity.possibleRemovals(from: list.progress, growth: growth) else { return (nil, nil) }
        if removals.isEmpty { return (false, nil) }
        if list.progress.fixedEnds.isEmpty, growth == 0 || !activity.hasPushesAtBothEnds { return (true, nil) }
        return (nil, removals.sorted { $0.key < $1.key }.map { "\($1) \($0.uppercased())" }.joined(separator: ", "))
    }

    private static func longest(ofType type: String, on node: NodeSample, with reader: inout QueueReader) async -> [Key]
    {
        var keys: [Key] = []
        for database in (node.info?.databases ?? [:]).keys.sorted() {
            guard await reader.select(database) else { break }
            var cursor: String = "0"
            var found: Set<[UInt8]> = []
            for _ in 0..<maxPages {
                let scan = RESPCommand("SCAN", .text(cursor), "COUNT", "1000", "TYPE", .text(type))
                guard let page = await reader.ask(scan)?.array, page.count == 2 else { break }
                cursor = page[0].string ?? "0"
                found.formUnion(page[1].array?.compactMap(\.bytes) ?? [])
                if cursor == "0" || found.count >= maxCandidates { break }
            }
            let names = found.prefix(maxCandidates)
            let lengths = await reader.ask(all: names.map { RESPCommand(type == "list" ? "LLEN" : "XLEN", .bytes($0)) })
            keys += zip(names, lengths).map { Key(database: database, name: $0, length: Int($1?.integer ?? 0)) }
        }
        return Array(keys.filter { $0.length > 0 }.sorted { $0.length > $1.length }.prefix(maxQueues))
    }
}
