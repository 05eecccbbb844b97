package import ClusterModel
package import Facts
package import Samples

/// Readings of one amount over time, and whether it grows steadily.
struct Trend: Sendable {
    private var readings: [(seconds: Double, amount: Int)] = []
    /// The highest amount before the last fall.
    private var peak = (seconds: 0.0, amount: 0)

    /// Seconds over which the rate is computed, and for which a peak is remembered.
    private static let span = 180.0
    private static let memory = 3600.0

    /// - Parameter seconds: the time on a monotonic clock.
    mutating func add(_ amount: Int, at seconds: Double) {
        if let top = readings.max(by: { $0.amount < $1.amount }), let first = readings.first,
            top.amount.minus(amount) > max(top.amount.minus(first.amount) / 2, top.amount / 50)
        {
            if top.amount > peak.amount || seconds - peak.seconds > Self.memory { peak = top }
            readings = []
        }
        readings.append((seconds, amount))
        while readings.count > 6, seconds - readings[0].seconds > Self.span { readings.removeFirst() }
    }

    /// Returns the growth; nil unless each third of the readings rises at a similar rate.
    func growth(of resource: String, on node: NodeName, maximum: Int?) -> GrowthFact? {
        guard readings.count >= 4, let first = readings.first, let last = readings.last,
            last.amount > peak.amount.plus(peak.amount / 10) || last.seconds - peak.seconds > Self.memory
        else { return nil }
        let marks = (0...3).map { readings[$0 * (readings.count - 1) / 3] }
        let rates = zip(marks, marks.dropFirst()).map {
            Double($1.amount.minus($0.amount)) / max(0.001, $1.seconds - $0.seconds)
        }
        guard let lowest = rates.min(), let highest = rates.max(), lowest > highest / 2, rates[2] > rates[0] * 0.75
        else { return nil }
        let seconds = max(0.001, last.seconds - first.seconds)
        let rate = Double(last.amount.minus(first.amount)) / seconds
        return GrowthFact(
            node: node,
            resource: resource,
            amount: last.amount,
            maximum: maximum,
            perMinute: Int(min(rate * 60, 1e18)),
            secondsLeft: maximum.map { Int(min(1e9, max(0, Double($0.minus(last.amount)) / rate))) },
            seconds: Int(seconds.rounded())
        )
    }
}

/// Tracks a server's memory, connections and largest output buffer; resets when the server restarts.
package struct NodeTrends: Sendable {
    private var runID: String?
    private var memory = Trend()
    private var connections = Trend()
    /// The connection with the largest output buffer, and the trend of that buffer.
    private var buffer: (client: ClientFact, trend: Trend)?
    private var limits: (memory: Int?, connections: Int?)

    package init() {}

    /// Records a sample of the node.
    ///
    /// - Parameter seconds: the time of the sample on a monotonic clock.
    package mutating func add(_ node: NodeSample, at seconds: Double) {
        if let info = node.info { add(info, config: node.config, at: seconds) }
        // A poll lists no clients.
        if node.state == .answered, node.details == nil { return }
        let largest = node.details?.clients.max {
            let leftBytes = $0.outputBytes ?? 0
            let rightBytes = $1.outputBytes ?? 0
            return leftBytes < rightBytes
        }
        buffer = largest.map { ($0, buffer?.client.clientID == $0.clientID ? buffer?.trend ?? Trend() : Trend()) }
        buffer?.trend.add(largest?.outputBytes ?? 0, at: seconds)
    }

    mutating func add(_ info: InfoText, config: ConfigReply?, at seconds: Double) {
        if info["run_id"] != runID || info["loading"] == "1" { self = NodeTrends() }
        runID = info["run_id"]
        // The buffers of replicas and of the AOF do not count against maxmemory.
        if let used = info.integer("used_memory") {
            memory.add(used.minus(info.integer("mem_not_counted_for_evict") ?? 0), at: seconds)
        }
        if let count = info.integer("connected_clients") {
            connections.add(count.plus(info.integer("cluster_connections") ?? 0), at: seconds)
        }
        let clients = info.integer("maxclients") ?? config?["maxclients"]?.text.flatMap { Int($0) }
        limits = (info.integer("maxmemory").flatMap { $0 > 0 ? $0 : nil }, clients)
    }

    /// Returns a fact for each resource that grows steadily; this takes at least four samples.
    package func growth(on node: NodeName) -> [GrowthFact] {
        var unsent = buffer?.trend.growth(of: "buffer", on: node, maximum: nil)
        unsent?.clientHost = buffer?.client.host
        unsent?.clientKind = buffer?.client.kind
        return [
            unsent,
            memory.growth(of: "memory", on: node, maximum: limits.memory),
            connections.growth(of: "connections", on: node, maximum: limits.connections),
        ]
        .compactMap(\.self)
    }
}
