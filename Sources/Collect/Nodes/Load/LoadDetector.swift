package import ClusterModel
package import Facts
package import Samples

/// Finds stalls, busy main threads and fast growth by comparing the samples of a watch; it sends no commands.
package struct LoadDetector: Sendable {
    /// A reason to measure a node.
    package struct Trigger: Sendable {
        package let node: NodeName
        package let subject: LoadProbe.Subject
        /// The share of the time in which the main thread worked, from 0 to 1.
        package let busyShare: Double
        /// The commands that were slow, in lower case.
        var commands: Set<String> = []
        /// The hosts that sent them, according to the slow log.
        var hosts: Set<String> = []

        /// Whether the main thread worked for at least half of the time.
        package var isBusy: Bool { busyShare >= 0.5 }

        /// Whether other commands or other clients are slow now than at an earlier trigger.
        package func hasOtherCause(than earlier: Trigger) -> Bool {
            [(commands, earlier.commands), (hosts, earlier.hosts)].contains { now, before in
                !now.isEmpty && !before.isEmpty && now.isDisjoint(with: before)
            }
        }
    }

    /// The counters of INFO at one moment.
    private struct Reading: Sendable {
        let info: InfoText
        let time: ContinuousClock.Instant
        /// The rates since the reading before; 0 for the first.
        var busyShare = 0.0
        var commandsPerSecond = 0.0
        /// Whether the main thread worked more than before, and more commands do not explain it.
        var hasExtraWork = false
    }

    /// The command statistics at one moment; only a full examination reads them.
    private struct Statistics: Sendable {
        let counters: CommandCounters
        let lastSlowEntry: Int
        let time: ContinuousClock.Instant
    }

    /// In a shorter window, the commands of the watch itself would matter.
    private static let minWindow: Duration = .seconds(5)
    /// Stalls count if they add up to this many seconds.
    private static let minStalledSeconds = 0.1
    /// The seconds that it takes to read an ordinary request and to write its reply.
    private static let secondsPerCommand = 25e-6

    private var readings: [NodeName: Reading] = [:]
    private var statistics: [NodeName: Statistics] = [:]

    package init() {}

    /// Whether a node's load has risen, so that its command statistics are worth reading.
    package var needsDetails: Bool { readings.values.contains(where: \.hasExtraWork) }

    /// Compares a sample with the earlier ones; a node is judged at most once in five seconds.
    ///
    /// - Returns: at most one trigger for each node and subject.
    package mutating func consume(_ sample: LiveSample) -> [Trigger] {
        let nodes = sample.nodes.filter { $0.state == .answered && !$0.isSentinel && $0.info?["loading"] != "1" }
        let known = Set(nodes.filter { $0.info?["run_id"] == readings[$0.name]?.info["run_id"] }.map(\.name))
        readings = readings.filter { known.contains($0.key) }
        statistics = statistics.filter { known.contains($0.key) }
        let growth = sample.growth.filter(\.isNearLimit)
        return nodes.flatMap { node in
            consume(node, nearingLimits: growth.filter { $0.node == node.name }.map(\.resource))
        }
    }

    private mutating func consume(_ node: NodeSample, nearingLimits limits: [String]) -> [Trigger] {
        guard let info = node.info, let time = node.answeredAt else { return [] }
        let earlier = readings[node.name]
        if let earlier, time - earlier.time < Self.minWindow {
            // With short rounds, every window would otherwise end on a poll, which has no statistics.
            guard let read = statistics[node.name]?.time, time - read >= Self.minWindow else { return [] }
            var load = Trigger(node: node.name, subject: .load, busyShare: earlier.busyShare)
            (load.commands, load.hosts) = consumeStatistics(of: node, at: time)
            return load.commands.isEmpty ? [] : [load]
        }
        var reading = Reading(info: info, time: time)
        defer { readings[node.name] = reading }
        let slow = consumeStatistics(of: node, at: time)
        guard let earlier else { return [] }
        func rise(_ field: String) -> Double {
            guard let now = info[field].flatMap(Double.init), let before = earlier.info[field].flatMap(Double.init),
                (now - before).isFinite
            else { return 0 }
            return max(0, now - before)
        }
        let seconds = (time - earlier.time) / .seconds(1)
        // Before 6.2, only the whole process is counted. The event loop (7.2+) also counts time spent waiting.
        let thread = info["used_cpu_sys_main_thread"] == nil ? "" : "_main_thread"
        let cpu = rise("used_cpu_sys" + thread) + rise("used_cpu_user" + thread)
        reading.busyShare = min(1, max(cpu, rise("eventloop_duration_sum") / 1e6) / seconds)
        reading.commandsPerSecond = rise("total_commands_processed") / seconds
        let extraCommands = max(0, reading.commandsPerSecond - earlier.commandsPerSecond)
        let expected = earlier.busyShare * 1.25 + extraCommands * Self.secondsPerCommand
        reading.hasExtraWork = reading.busyShare - expected >= 0.02

        let busyShare = reading.busyShare
        var load = Trigger(node: node.name, subject: .load, busyShare: busyShare)
        (load.commands, load.hosts) = slow
        let forking = rise("total_forks") * Double(info.integer("latest_fork_usec") ?? 0) / 1e6
        let housekeeping = forking + rise("expire_cycle_cpu_milliseconds") / 1000
        let stalls = !slow.commands.isEmpty || housekeeping >= seconds / 20 || rise("aof_delayed_fsync") > 0
        var triggers = stalls || load.isBusy ? [load] : []
        // The threshold is 5% of the memory per minute; a replica's growth only mirrors its master's.
        let fastGrowth = max(2e6, Double(info.integer("used_memory") ?? 0) / 20 * seconds / 60)
        if info.role == .master, rise("used_memory") >= fastGrowth || limits.contains("memory") {
            triggers.append(Trigger(node: node.name, subject: .memory, busyShare: busyShare))
        }
        if rise("connected_clients") >= max(20, 2 * seconds) || limits.contains("connections") {
            triggers.append(Trigger(node: node.name, subject: .connections, busyShare: busyShare))
        }
        return triggers
    }

    /// Returns the commands that have been slow since the statistics were last read, and the hosts that sent them.
    private mutating func consumeStatistics(of node: NodeSample, at time: ContinuousClock.Instant) -> (
        commands: Set<String>, hosts: Set<String>
    ) {
        guard let info = node.info, let details = node.details, !details.commandStats.isEmpty else { return ([], []) }
        let log = details.slowEntries.filter { $0.kind == "slow" }
        let now = Statistics(
            counters: CommandCounters(details.commandStats, info: info),
            lastSlowEntry: log.compactMap(\.entryID).max() ?? -1,
            time: time
        )
        guard let earlier = statistics.updateValue(now, forKey: node.name) else { return ([], []) }
        let window = (time - earlier.time) / .seconds(1)
        let stalls = log.filter {
            let entryID = $0.entryID ?? -1
            let microseconds = $0.durationMicroseconds ?? 0
            return entryID > earlier.lastSlowEntry && microseconds >= 20_000
        }
        let commands = CommandTimes(from: earlier.counters, to: now.counters).commands.filter { command in
            guard !OwnCommands.isMonitoring(command.name) else { return false }
            let seconds = command.milliseconds / 1000
            let mean = seconds / Double(command.calls)
            // The mean hides a few slow calls among many quick ones.
            let logged = stalls.filter { $0.command == command.name }.reduce(0.0) {
                $0 + Double($1.durationMicroseconds ?? 0)
            }
            let stalled = mean >= 0.005 ? seconds : logged / 1e6
            return stalled >= Self.minStalledSeconds || mean >= 50e-6 && seconds >= window / 10
        }
        let names = Set(commands.map(\.name))
        return (names, Set(stalls.filter { entry in names.contains { $0 == entry.command } }.compactMap(\.clientHost)))
    }
}

extension GrowthFact {
    /// Whether the growth is in the range that the rule about approaching limits reports.
    package var isNearLimit: Bool {
        let remainingSeconds = secondsLeft ?? .max
        return seconds >= 60 && remainingSeconds < 1800
    }
}

extension NodeSample {
    /// Whether the node timed out, or is too close to maxclients to spare connections for a measurement.
    package var isOverloaded: Bool {
        if [.timedOut, .unresponsive, .busy, .maxClients].contains(state) { return true }
        guard let info, let limit = info.integer("maxclients") ?? config?["maxclients"]?.text.flatMap({ Int($0) })
        else { return false }
        let used = (info.integer("connected_clients") ?? 0).plus(info.integer("cluster_connections") ?? 0)
        return limit.minus(used) < max(8, limit / 10)
    }
}
