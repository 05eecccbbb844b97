import ClusterModel
import Keyspace
import RESP
import Samples

/// The slot statistics of one master, checked against the totals in its INFO.
///
/// Redis 8.6.2, 8.8.0 and Valkey 9.1.0 attribute no slot to a script that may use several slots (any without `#!lua`),
/// or to its transaction. Within MULTI they count each reply again with every later command.
struct SlotLoad: Sendable {
    /// One batch, so that both replies are of the same moment; the sums need all slots.
    static let commands = [
        RESPCommand("INFO", "stats", "commandstats"),
        RESPCommand("CLUSTER", "SLOT-STATS", "ORDERBY", "CPU-USEC", "LIMIT", .number(HashSlot.count)),
    ]

    let node: NodeName
    /// The slots that took any time, busiest first.
    let slots: [KeyReport.BusySlot]
    /// An upper bound of the time of scripts that is missing from `slots`.
    let unattributedMicroseconds: Int
    /// Explains why the slots have no traffic figures, if those exceed what the node has sent.
    let trafficNote: KeyReport.Note?

    /// - Parameter statistics: `[[slot, {metric: number}]…]`.
    init(node: NodeName, statistics: RESPValue, info: InfoText) {
        let rows = (statistics.array ?? []).prefix(HashSlot.count).compactMap(\.array).filter { $0.count == 2 }
        func sum(of metric: String) -> Int { rows.reduce(0) { $0.plus(Int($1[1][metric]?.integer ?? 0)) } }
        let counted = sum(of: "network-bytes-out")
        let sent = info.integer("total_net_output_bytes") ?? .max
        // Replies are counted before they are sent.
        let isOvercounted = counted > sent.plus(sent / 10)
        self.node = node
        trafficNote = isOvercounted ? .slotTrafficOvercounted(countedBytes: counted, sentBytes: sent) : nil
        unattributedMicroseconds = Self.scriptTime(missingFrom: sum(of: "cpu-usec"), info: info)
        slots = rows.compactMap { row in
            guard let slot = row[0].integer, let time = row[1]["cpu-usec"]?.integer, time > 0 else { return nil }
            let traffic = row[1]["network-bytes-in"]?.integer?.plus(row[1]["network-bytes-out"]?.integer ?? 0)
            return KeyReport.BusySlot(
                slot: Int(slot),
                node: node.text,
                cpuMicroseconds: Int(time),
                networkBytes: isOvercounted ? nil : traffic.map { Int($0) }
            )
        }
    }

    /// Only scripts count: other time is missing from all slots alike, as when the statistics were enabled late.
    private static func scriptTime(missingFrom slotTime: Int, info: InfoText) -> Int {
        var all = 0
        var scripts = 0
        var transactions = 0
        var keyless = 0
        let counters = CommandCounters(info)
        for (name, (_, time)) in counters.commands {
            let words = name.split(separator: "|").map(String.init)
            all = all.plus(time)
            switch name {
            case _ where CommandTimes.scripts.contains(name): scripts = scripts.plus(time)
            case "exec": transactions = time
            default:
                if let command = ServerCommand.find(words), command.firstKey == .none { keyless = keyless.plus(time) }
            }
        }
        guard scripts > 0 else { return 0 }
        let total = counters.outerMicroseconds ?? all
        let nested = max(0, all.minus(total))
        let keylessOutsideScripts = max(0, keyless.minus(min(nested, scripts)))
        return max(0, min(scripts.plus(transactions), total.minus(slotTime).minus(keylessOutsideScripts)))
    }

    /// Returns the slots of all masters, busiest first; none if the unattributed time could put another slot first.
    static func ranking(of loads: [SlotLoad], limit: Int) -> (
        slots: [KeyReport.BusySlot], notes: [(subject: String?, note: KeyReport.Note)]
    ) {
        let ranked = loads.flatMap(\.slots).sorted { $0.cpuMicroseconds > $1.cpuMicroseconds }
        let longest = ranked.first?.cpuMicroseconds ?? 0
        // Under an even load, any amount could change the order.
        let incomplete = loads.filter { $0.unattributedMicroseconds > max(longest / 20, 1000) }
        let isRanked = incomplete.allSatisfy { load in
            let next = load.slots.first { $0 != ranked.first }?.cpuMicroseconds ?? 0
            return next.plus(load.unattributedMicroseconds) < longest
        }
        let slots = isRanked ? Array(ranked.prefix(limit)) : []
        var notes: [(subject: String?, note: KeyReport.Note)] = []
        for load in incomplete {
            notes.append((load.node.text, .slotTimeUnattributed(microseconds: load.unattributedMicroseconds)))
        }
        for load in loads where slots.contains(where: { $0.node == load.node.text }) {
            if let note = load.trafficNote { notes.append((load.node.text, note)) }
        }
        return (slots, notes)
    }
}

extension NodeSample {
    /// Whether CLUSTER SLOT-STATS has CPU times; Redis 8.6 also accepts a list of metrics, such as `cpu net`.
    var countsSlotTime: Bool {
        (config?["cluster-slot-stats-enabled"]?.text ?? "").split(separator: " ").contains {
            $0 == "yes" || $0 == "cpu"
        }
    }
}
