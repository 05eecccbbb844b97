import ClusterModel
import Platform

/// What one node reports at the beginning of a measurement, during it, and at its end.
struct LoadWindow: Sendable {
    let first: InfoText
    var last: InfoText
    /// The time between these two replies.
    var span: Range<ContinuousClock.Instant>
    var clients = ClientTally()
    var trends = NodeTrends()
    var slow = CommandLog()
    var largeReplies = CommandLog()
    /// The calls that the measurement itself made, by command.
    var ownCalls: [String: Int] = [:]
    /// The bytes that the measurement itself received.
    var ownBytes = 0
    /// The connections that this process opened meanwhile, for the rounds of a watch.
    var ownConnections = 0

    var milliseconds: Int { max(1, Int((span.upperBound - span.lowerBound).milliseconds)) }

    /// Whether the node was restarted, or ran CONFIG RESETSTAT, between `last` and a later reply.
    func countersDecreased(in info: InfoText) -> Bool {
        info["run_id"] != last["run_id"] || CommandCounters(info).wasReset(since: CommandCounters(last))
            || ["total_connections_received", "total_commands_processed"].contains {
                let current = info.integer($0) ?? 0
                let previous = last.integer($0) ?? 0
                return current < previous
            }
    }

    /// The increase of a field of INFO; nil if the server lacks it.
    func increase(in field: String) -> Double? {
        guard let before = first[field].flatMap(Double.init), let after = last[field].flatMap(Double.init) else {
            return nil
        }
        return after - before < 1e15 ? max(0, after - before) : nil
    }

    /// - Parameter pings: the number of PINGs that rcdoctor sent on another connection.
    func commandTimes(pings: Int) -> CommandTimes {
        var own = ownCalls.merging(["ping": pings]) { $0 + $1 }
        // Before 7.0, subcommands are counted together.
        own["client"] = own["client|list"]
        let logged = slow.entries.filter { $0.address != nil }.map { ($0.command, Double($0.amount) / 1000) }
        return CommandTimes(
            from: CommandCounters(first),
            to: CommandCounters(last),
            ownCalls: own,
            logged: Dictionary(logged, uniquingKeysWith: +)
        )
    }
}
