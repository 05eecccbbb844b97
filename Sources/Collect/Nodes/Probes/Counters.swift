import ClusterModel
import Facts
import Platform
import Samples

/// The counters of one node at one moment; two of them give rates.
package struct Counters: Sendable {
    /// Other fields whose current rate matters.
    private static let loadFields = [
        "expired_keys", "keyspace_hits", "keyspace_misses", "sync_partial_err", "total_error_replies",
        "total_net_input_bytes", "total_net_output_bytes", "used_cpu_sys", "used_cpu_user", "used_cpu_sys_main_thread",
        "used_cpu_user_main_thread", "eventloop_duration_sum", "eventloop_duration_cmd_sum",
        "expire_cycle_cpu_milliseconds", "current_save_keys_processed", "master_repl_offset",
    ]
    /// With the number of a slot, the name of the rate of its CPU time.
    static let slotTimePrefix = "slot_cpu_"
    /// In a shorter window, a single event dominates the rate.
    static let minWindow: Duration = .milliseconds(5)

    let time: ContinuousClock.Instant
    /// When INFO commandstats was read, which a scan does after the other sections.
    fileprivate var statsTime: ContinuousClock.Instant
    private let info: InfoText
    private let commandStats: [InfoText.Entry]
    private let stats: CommandCounters
    private let slots: [SlotStatFact]

    init(
        _ info: InfoText,
        commandStats: [InfoText.Entry] = [],
        slots: [SlotStatFact] = [],
        at time: ContinuousClock.Instant
    ) {
        self.slots = slots
        self.time = time
        self.info = info
        self.commandStats = commandStats
        statsTime = time
        stats = CommandCounters(commandStats, info: info)
    }

    private var runID: String? { info["run_id"] }
    private var isLoading: Bool { info["loading"] == "1" || info["async_loading"] == "1" }
    private var hasCommandStats: Bool { !commandStats.isEmpty }

    /// The counters of events in this reading.
    package var eventTotals: [String: Int] { EventCounters.totals(in: info, commandStats: commandStats) }

    /// Parsed on demand, because each poll of a watch needs only the command statistics.
    private func parseValues() -> [String: Double] {
        var values = eventTotals.mapValues(Double.init)
        for field in Self.loadFields {
            if let text = info[field], let value = Double(text), value.isFinite { values[field] = value }
        }
        for entry in commandStats where !entry.value.hasSuffix(",rejected_calls=0,failed_calls=0") {
            let pairs = InfoPairs(entry.value)
            if let calls = pairs.integer("rejected_calls"), calls > 0 {
                values["cmdrejected_\(entry.command)"] = Double(calls)
            }
            if let calls = pairs.integer("failed_calls"), calls > 0 {
                values["cmdfailed_\(entry.command)"] = Double(calls)
            }
        }
        return values
    }

    /// The commands per second that applications have sent since `earlier`; nil after a restart or a reset.
    package func commandsPerSecond(since earlier: Counters) -> Double? {
        commands(since: earlier).map { $0.count * 1000 / $0.window.milliseconds }
    }

    private func commands(since earlier: Counters) -> (count: Double, window: Duration)? {
        let window = statsTime - earlier.statsTime
        guard isComparable(with: earlier), hasCommandStats, earlier.hasCommandStats, window > .zero,
            !stats.wasReset(since: earlier.stats)
        else { return nil }
        let commands = CommandTimes(from: earlier.stats, to: stats).applicationCommands(inSeconds: window / .seconds(1))
        return (commands.reduce(0) { $0 + Double($1.calls) }, window)
    }

    private func isComparable(with earlier: Counters) -> Bool {
        // This may be an extract of INFO without the run ID.
        (runID == nil || runID == earlier.runID) && time - earlier.time >= Self.minWindow
    }

    /// Returns the rates since `earlier`; empty if the server has restarted, or the window is too short.
    func rates(since earlier: Counters, node: NodeName) -> [RateFact] {
        guard isComparable(with: earlier) else { return [] }
        let values = parseValues()
        let earlierValues = earlier.parseValues()
        // After CONFIG RESETSTAT a small counter may already exceed its earlier value, so if any counter decreased, the
        // window is invalid for all resettable counters.
        func isResettable(_ name: String) -> Bool {
            !["used_cpu_", "current_save_", "master_repl_offset"].contains(where: name.hasPrefix)
        }
        let isReset = values.contains { name, now in isResettable(name) && now < earlierValues[name, default: 0] }
        // Loading a dataset takes the entire main thread, so the CPU time says nothing about the load from clients.
        let includesLoading = isLoading || earlier.isLoading
        let rates = values.sorted { $0.key < $1.key }.compactMap { name, now -> RateFact? in
            if isReset, isResettable(name) { return nil }
            if includesLoading, name.hasPrefix("used_cpu_") { return nil }
            guard let before = earlierValues[name] ?? earlier.valueIfMissing(name), now >= before else { return nil }
            var rise = now - before
            var window = time - earlier.time
            if name == EventCounters.commandsField {
                guard let commands = commands(since: earlier) else { return nil }
                rise = commands.count
                window = commands.window
            }
            return RateFact(node: node, name: name, difference: rise, window: window)
        }
        return rates + slotRates(since: earlier, node: node)
    }

    /// The CPU time of the slots that are among the busiest in both readings.
    private func slotRates(since earlier: Counters, node: NodeName) -> [RateFact] {
        let window = statsTime - earlier.statsTime
        guard window >= Self.minWindow else { return [] }
        return slots.compactMap { slot in
            guard let now = slot.cpuMicroseconds,
                let before = earlier.slots.first(where: { $0.slot == slot.slot })?.cpuMicroseconds, now > before
            else { return nil }
            let name = Self.slotTimePrefix + String(slot.slot)
            return RateFact(node: node, name: name, difference: Double(now.minus(before)), window: window)
        }
    }

    /// The command that took the most time in between, if that was at least a twentieth of the window.
    func largestShare(since earlier: Counters, node: NodeName) -> LoadShareFact? {
        guard runID == earlier.runID, earlier.hasCommandStats, !stats.wasReset(since: earlier.stats) else { return nil }
        let times = CommandTimes(from: earlier.stats, to: stats)
        let window = (time - earlier.time).milliseconds
        guard let top = times.commands.first, times.possiblyLarger == nil, window >= 1000,
            top.exclusiveMilliseconds >= window / 20
        else { return nil }
        return LoadShareFact(
            node: node,
            resource: "time",
            part: "command",
            command: top.title,
            amount: Int(top.exclusiveMilliseconds),
            percent: Int(top.exclusiveMilliseconds * 100 / times.totalMilliseconds),
            count: top.calls
        )
    }

    /// Missing error counters are 0, because INFO lists them only after the first error.
    private func valueIfMissing(_ name: String) -> Double? {
        name.hasPrefix("errorstat_") || hasCommandStats && name.hasPrefix("cmd") ? 0 : nil
    }
}

extension RateFact {
    fileprivate init(node: NodeName, name: String, difference: Double, window: Duration) {
        self.init(
            node: node,
            name: name,
            difference: difference,
            perSecond: difference * 1000 / window.milliseconds,
            windowMilliseconds: Int(window.milliseconds.rounded())
        )
    }
}

extension NodeSample {
    /// Returns the command that took the most time since `earlier`, with its client if the slow log identifies one.
    func largestShare(since earlier: Counters) -> LoadShareFact? {
        guard let now = counters(), var share = now.largestShare(since: earlier, node: name) else { return nil }
        let command = share.command?.lowercased().replacing(" ", with: "|")
        let seconds = Int((now.time - earlier.time).milliseconds / 1000) + 1
        let logged = (details?.slowEntries ?? []).filter {
            let ageSeconds = $0.ageSeconds ?? .max
            return $0.command == command && ageSeconds <= seconds
        }
        var amounts = ClientTally.Amounts()
        for entry in logged {
            if let host = entry.clientHost { amounts.add(entry.durationMicroseconds ?? 0, for: .init(host: host)) }
        }
        share.longestMilliseconds = logged.compactMap(\.durationMicroseconds).max().map { $0 / 1000 }
        // A few entries may be ordinary calls that were interrupted.
        guard let top = amounts.topClient(minPercent: 60), top.amount / 1000 >= share.amount / 2 else { return share }
        let client = details?.clients.first { $0.host == top.client.host && $0.command == command }
        let mayBeMaster = client.map { Role(reported: $0.kind) == .master } ?? true
        if mayBeMaster, top.client.host == info?["master_host"] { return share }
        share.clientHost = top.client.host
        share.basis = "counted"
        share.clientName = client?.name
        share.library = client?.library
        share.user = client?.user
        return share
    }

    func counters() -> Counters? {
        guard let info, let answeredAt else { return nil }
        var counters = Counters(
            info,
            commandStats: details?.commandStats ?? [],
            slots: details?.slotStats ?? [],
            at: answeredAt
        )
        counters.statsTime = details?.commandStatsReadAt ?? answeredAt
        return counters
    }
}
