import ArgumentParser
import Facts
import Foundation
import History
import RuleFormat

/// Writes the history of a long watch with rcdoctor's own code, to test the live page and the file size.
struct HistoryCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "history",
        abstract: "A history of this many days, with problems, changes, curves and snapshots.",
        discussion: """
            rcdoctor scan 127.0.0.1:9001 --save now.rcd
            redis-cli -p 9001 cluster nodes | Simulator history FOLDER --days 7 --snapshot now.rcd

            A watch of the same cluster continues it, if FOLDER is $XDG_STATE_HOME/rcdoctor/history.
            """
    )

    @Option(help: "How far back it goes.")
    var days = 7

    @Option(help: "Problems in a day.")
    var problems = 12

    @Option(help: "What the cluster looked like at each problem.")
    var snapshot: String?

    @Argument(help: "Where the history is written.")
    var directory: String

    /// Intermittent problems.
    private static let faults: [(rule: String, severity: Severity, message: String)] = [
        ("topology/replica-node-down", .error, "is down"),
        ("topology/shard-down", .critical, "is down, and nobody serves its slots"),
        ("memory/maxmemory-near", .warning, "uses 93% of its maxmemory"),
        ("clients/maxclients-reached", .critical, "turns clients away: all connections are taken"),
        ("replication/replica-lagging", .warning, "is behind its master"),
    ]

    func run() async throws {
        var members: [String: String] = [:]
        while let line = readLine() {
            let fields = line.split(separator: " ")
            if fields.count > 7 { members[String(fields[0])] = fields[1].split(separator: "@").first.map(String.init) }
        }
        guard !members.isEmpty else { throw ValidationError("standard input must be what CLUSTER NODES says") }
        let place = URL(filePath: directory)
        try FileManager.default.createDirectory(at: place, withIntermediateDirectories: true)
        let data = try snapshot.map { try FactStore(snapshot: URL(filePath: $0)).compactSnapshot(in: place) }
        let history = try HistoryDirectory(place).open(members.keys)
        let end = Date.now
        let start = end - Double(days) * 86_400
        var episode: Episode?
        var next = start + 3600
        var lastThinning = start
        var time = start
        while time < end {
            var moment = History.Entry(time, watchingSince: start)
            moment.members = members
            if let open = episode, time.timeIntervalSince(open.opened) > .random(in: 60...3600) {
                episode = nil
                moment.consume(open, .closed, data)
            } else if episode == nil, time > next, let fault = Self.faults.randomElement() {
                next = time + 86_400 / Double(problems) * .random(in: 0.5...1.5)
                let node = members.values.sorted().randomElement() ?? ""
                let new = Self.episode(fault, node, time)
                episode = new
                moment.consume(new, .opened, data)
            }
            moment.metrics = members.values.sorted().enumerated().map { Self.numbers($0.element, $0.offset, time) }
            try history.record(moment)
            // Older scans are thinned to one in five minutes, so the others are not made.
            time += end.timeIntervalSince(time) > 90_000 ? 300 : 10
            if time.timeIntervalSince(lastThinning) > 3600 {
                try history.downsample(at: time)
                lastThinning = time
            }
        }
        try history.downsample(at: end)
        let size = try FileManager.default.attributesOfItem(atPath: history.file.path)[.size] as? Int ?? 0
        print("\(history.file.path): \(days) days, \(size / 1000) kB")
    }

    private static func episode(
        _ fault: (rule: String, severity: Severity, message: String),
        _ node: String,
        _ time: Date
    ) -> Episode {
        Episode(
            finding: String(fault.rule.hashValue ^ node.hashValue, radix: 16),
            rule: fault.rule,
            severity: fault.severity,
            title: fault.rule,
            message: "\(node) \(fault.message)",
            impact: "clients notice",
            nodes: [node],
            opened: time
        )
    }

    /// Busy by day, quiet at night.
    private static func numbers(_ node: String, _ index: Int, _ time: Date) -> NodeMetrics {
        let day = sin(time.timeIntervalSince1970 / 86_400 * 2 * .pi) + 1.2
        let load = day * .random(in: 0.9...1.1)
        return NodeMetrics(
            node: node,
            memory: Int(2e9 + 4e8 * load) + index * 10_000_000,
            operations: 8000 * load,
            clients: Int(200 * load),
            lag: index % 2 == 0 ? nil : Int(900 * load),
            latency: 1.5 * load,
            counters: ["evicted_keys": Int(time.timeIntervalSince1970 / 5000)]
        )
    }
}

extension History.Entry {
    fileprivate mutating func consume(_ episode: Episode, _ kind: Event.Kind, _ data: Data?) {
        var episode = episode
        if kind == .closed { episode.closed = time }
        episodes = [episode]
        events = [Event(time, kind: kind, episode: episode)]
        if let data { snapshots = [History.Snapshot(time, isCritical: episode.severity == .critical, data: data)] }
    }
}
