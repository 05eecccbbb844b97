package import ClusterModel

/// The latency of a series of PINGs, which only `rcdoctor why` sends.
///
/// Time during which rcdoctor itself was paused is excluded.
package struct PingSeriesFact: Fact {
    static let filledBy: [CollectorName] = [.info]
    static let columnNames: ColumnNames = [
        \.medianMilliseconds: "median_ms",
        \.worstMilliseconds: "worst_ms",
        \.windowMilliseconds: "window_ms",
        \.stallMilliseconds: "stall_ms",
        \.stalledMilliseconds: "stalled_ms",
        \.busyMilliseconds: "busy_ms",
    ]

    /// Address of the node.
    package var node: NodeName
    /// How many were sent.
    package var pings: Int
    /// Median time to the reply, milliseconds.
    package var medianMilliseconds: Double
    /// Longest time to the reply, milliseconds.
    package var worstMilliseconds: Int
    /// How many replies took 100 ms or longer.
    package var pauses: Int
    /// Length of the series, milliseconds.
    package var windowMilliseconds: Int
    /// How many replies took much longer than usual, and at least 20 ms.
    package var stalls: Int?
    /// Their median time, milliseconds.
    package var stallMilliseconds: Int?
    /// Their total time, milliseconds.
    package var stalledMilliseconds: Int?
    /// How long the main thread worked meanwhile, milliseconds; NULL if the load was not measured.
    package var busyMilliseconds: Int?
    /// Commands of other clients meanwhile.
    package var commands: Int?
}
