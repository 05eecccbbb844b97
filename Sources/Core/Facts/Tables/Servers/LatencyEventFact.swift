package import ClusterModel

/// An event that the latency monitor recorded; empty where latency-monitor-threshold is 0.
package struct LatencyEventFact: Fact {
    static let filledBy: [CollectorName] = [.latency]
    static let columnNames: ColumnNames = [
        \.lastMilliseconds: "last_ms",
        \.maxMilliseconds: "max_ms",
    ]

    /// Address of the node.
    package var node: NodeName
    /// command, fast-command, fork, aof-write, expire-cycle and so on.
    package var event: PublicText
    /// How long ago the last one was, by the node's clock.
    package var ageSeconds: Int?
    /// Duration of the last one, milliseconds.
    package var lastMilliseconds: Int?
    /// Longest since the start or the last reset, milliseconds.
    package var maxMilliseconds: Int?
}
