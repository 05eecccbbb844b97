import ClusterModel
import Facts
import Platform
import RESP
import Samples

/// How long a scan waits before it reads the counters of the nodes again.
package enum RateMeasurement: Sendable {
    /// A few milliseconds, which show only heavy activity.
    case immediate
    /// Long enough for the commands per second in the node table; an idle deployment causes no wait.
    case commands
    /// Long enough to show whether clients still get errors.
    case errors

    /// The time between the two readings if clients are active.
    package var window: Duration {
        switch self {
        case .immediate: Counters.minWindow
        case .commands: .milliseconds(250)
        case .errors: .seconds(1)
        }
    }

    /// Returns the rates since the sample was taken; a node that does not respond has none.
    func rates(since sample: LiveSample, pool: ConnectionPool, deadline: ContinuousClock.Instant) async -> [RateFact] {
        if self == .commands, !sample.nodes.contains(where: \.mayServeApplications) {
            let rates = await Self.immediate.rates(since: sample, pool: pool, deadline: deadline)
            // A client that connects for each request is rarely listed.
            guard rates.contains(where: { $0.name == EventCounters.commandsField && $0.difference > 0 }) else {
                return rates
            }
        }
        let lines = SharedLines()
        let sections = ["stats", "errorstats", "cpu", "commandstats"] + (self == .errors ? ["persistence"] : [])
        let commands = sections.map { RESPCommand("INFO", .text($0)) }
        let answered = sample.nodes.filter { $0.state == .answered }.sorted { $0.name < $1.name }
        let rates = await answered.concurrentMap { node -> [RateFact] in
            guard let start = node.details?.commandStatsReadAt ?? node.answeredAt else { return [] }
            await pool.clock.wait(until: start + window)
            let hasSlotTimes = node.details?.slotStats.contains { $0.cpuMicroseconds ?? 0 > 0 } ?? false
            let slotQuery = hasSlotTimes ? [DetailQuery.busySlotsCommand] : []
            let answers = await pool.send(commands + slotQuery, to: node.endpoint, until: deadline)
            let now = pool.clock.now
            guard let replies = answers, let earlier = node.counters() else { return [] }
            let later = InfoText(replies.compactMap(\.string).joined(separator: "\n"), sharing: lines)
            let commandStats = later.entries(in: "commandstats")
            let slots = (replies.last?.array ?? []).compactMap { SlotStatFact(node: node.name, reply: $0) }
            // One failed command says little about a window of milliseconds.
            return Counters(later, commandStats: commandStats, slots: slots, at: now)
                .rates(since: earlier, node: node.name)
                .filter { self == .errors || !$0.name.hasPrefix("cmd") }
        }
        return rates.flatMap(\.self)
    }
}

extension NodeSample {
    /// Whether the server is running commands, and has a connection that may belong to an application.
    fileprivate var mayServeApplications: Bool {
        guard !isSentinel, let info, info.isPositive("instantaneous_ops_per_sec") else { return false }
        guard let clients = details?.clients, !clients.isEmpty else {
            let masterLinks = info["master_link_status"] == "up" ? 1 : 0
            return info.clientCount(ownConnections: 1).map { $0 > masterLinks } ?? false
        }
        return clients.contains { client in
            let idleSeconds = client.idleSeconds ?? 0
            return client.kind == "normal" && client.sentinel == nil && idleSeconds < 3
                && !OwnCommands.isMonitoring(client.command ?? "")
        }
    }
}
