import ClusterModel
import Facts

/// The rates at the last full scan: a counter that keeps rising at the same rate is not a change.
struct RateBaseline: Sendable {
    private struct Counter {
        let field: String
        let perSecond: Double
        /// Nil if each single event matters.
        let tolerance: Tolerance?
        /// Its values at the examination, and at `windowStart`.
        let first: Double
        var recent: Double
    }

    /// The margin allowed beyond a factor of two between the actual and the expected increase.
    private struct Tolerance {
        var count = 4.0
        var perSecond = 0.0
    }

    /// Counters that rise on healthy nodes, too; the tolerances are below what the rules on them report.
    private static let tolerances: [String: Tolerance] = [
        "total_commands_processed": Tolerance(perSecond: 500), "total_connections_received": Tolerance(perSecond: 10),
        "used_cpu_sys": Tolerance(count: 0, perSecond: 0.1), "used_cpu_user": Tolerance(count: 0, perSecond: 0.1),
        "evicted_keys": Tolerance(count: 10), "errorstat_MOVED": Tolerance(perSecond: 2),
        "errorstat_NOSCRIPT": Tolerance(), "errorstat_WRONGTYPE": Tolerance(), "errorstat_BUSYGROUP": Tolerance(),
        // An examination causes some of these itself.
        "errorstat_ERR": Tolerance(count: 20), "errorstat_NOPERM": Tolerance(count: 20),
        "errorstat_WRONGPASS": Tolerance(count: 2), "errorstat_NOAUTH": Tolerance(count: 2),
    ]
    /// The counters that are compared besides those of errors.
    private static let fields = [
        "total_commands_processed", "total_connections_received", "used_cpu_sys", "used_cpu_user", "evicted_keys",
        "evicted_clients", "rejected_connections", "aof_delayed_fsync", "client_output_buffer_limit_disconnections",
    ]
    /// Replicas and most clients retry once a second, so a shorter window can't show that errors have stopped.
    private static let minWindowSeconds = 1.5

    private var counters: [Counter]
    private let start: ContinuousClock.Instant
    private var windowStart: ContinuousClock.Instant

    init(_ info: InfoText, commandStats: InfoText?, at time: ContinuousClock.Instant, rates: [RateFact]) {
        start = time
        windowStart = time
        let rates = Dictionary(rates.filter { $0.windowMilliseconds >= 1000 }.map { ($0.name, $0.perSecond) }) { $1 }
        counters = (Self.fields + info.entries(in: "errorstats").map(\.field)).compactMap { field in
            guard let value = Self.value(of: field, in: info, commandStats: commandStats) else { return nil }
            let tolerance = Self.tolerances[field]
            return Counter(
                field: field,
                perSecond: rates[field] ?? 0,
                tolerance: tolerance,
                first: value,
                recent: value
            )
        }
    }

    /// Compares the rates of the last round, and for a slow drift those since the examination.
    mutating func consume(_ info: InfoText, commandStats: InfoText?, at time: ContinuousClock.Instant)
        -> ClusterPoller.Change
    {
        let window = (time - windowStart) / .seconds(1)
        let age = (time - start) / .seconds(1)
        var change = ClusterPoller.Change.unchanged
        for (index, counter) in counters.enumerated() {
            let value = Self.value(of: counter.field, in: info, commandStats: commandStats) ?? 0
            let isFirstEviction = counter.field == "evicted_keys" && counter.first == 0 && value > 0
            if isFirstEviction || Self.isUnexpected(value - counter.recent, of: counter, seconds: window) {
                return .load
            }
            if Self.isUnexpected(value - counter.first, of: counter, seconds: age) { change = .minor }
            if window >= Self.minWindowSeconds { counters[index].recent = value }
        }
        if window >= Self.minWindowSeconds { windowStart = time }
        return change
    }

    private static func isUnexpected(_ rise: Double, of counter: Counter, seconds: Double) -> Bool {
        let rise = max(0, rise)
        let canFall = seconds >= minWindowSeconds
        let expected = counter.perSecond * max(seconds, minWindowSeconds)
        if counter.tolerance == nil, expected == 0 ? rise > 0 : rise == 0 && canFall { return true }
        let tolerance = counter.tolerance ?? Tolerance()
        let margin = tolerance.count + tolerance.perSecond * max(seconds, minWindowSeconds)
        return rise > 2 * expected + margin || canFall && expected > 2 * rise + margin
    }

    private static func value(of field: String, in info: InfoText, commandStats: InfoText?) -> Double? {
        let value = info[field].flatMap { Double($0) ?? InfoPairs($0).integer("count").map(Double.init) }
        guard field == "total_commands_processed", let value else { return value }
        // Each scan, also that of another rcdoctor, sends thousands of these.
        return (OwnCommands.bulk + ["pttl"]).compactMap { commandStats?["cmdstat_\($0)"] }
            .reduce(value) { $0 - Double(InfoPairs($1).integer("calls") ?? 0) }
    }
}
