/// How promptly a node answered a series of PINGs; only `rcdoctor why` sends one.
///
/// Time in which rcdoctor itself did not run is left out.
package struct PingSeriesFact: Fact {
    static let filledBy: [CollectorName] = [.info]

    /// Address of the node.
    package var node: String
    /// How many were sent.
    package var pings: Int
    /// Median time to the reply, milliseconds.
    package var medianMilliseconds: Double  // median_ms
    /// Longest time to the reply, milliseconds.
    package var worstMilliseconds: Int  // worst_ms
    /// How many replies took 100 ms or longer.
    package var pauses: Int
    /// Length of the series, milliseconds.
    package var windowMilliseconds: Int  // window_ms
}
