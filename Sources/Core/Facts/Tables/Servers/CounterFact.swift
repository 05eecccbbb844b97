package import ClusterModel

/// A counter of events on a node, with the evidence of whether the events still occur.
///
/// A counter at 0 has no row. The total of a server that has run for months says nothing about the present, so rules read
/// `trend`.
package struct CounterFact: Fact {
    static let filledBy: [CollectorName] = [.info]

    /// Address of the node.
    package var node: NodeName
    /// A field of INFO, such as errorstat_MOVED, evicted_clients or sync_full; or syncs (full and partial),
    /// slot_map_requests, publish_calls, vote_requests or bus_link_overflows.
    package var name: String
    /// Value since the start or CONFIG RESETSTAT.
    package var total: Int
    /// growing (it increased during the scan), recent (it increased in the last ten minutes), past (there is no sign
    /// of either), or unmeasured (pasted text, in which it averages at least one event per minute).
    package var trend: CounterTrend
    /// Increase during the scan; the total if it is unmeasured; NULL if it was read only once.
    package var increase: Int?
    /// The same per second, so for an unmeasured counter the average since the start.
    package var perSecond: Double?
    /// Events that the scan, a watch, the log or the uptime places in the last ten minutes; the total if it is unmeasured.
    package var recent: Int
}

extension CounterFact {
    /// The period of `recent`, which is also that of `log_event.recent_count`.
    package static let recentSeconds = 600
}

/// What is known about the time of a counter's events; the raw values are those of `counter.trend`.
package enum CounterTrend: String, Sendable, FactConvertible {
    case growing, recent, past, unmeasured
}
