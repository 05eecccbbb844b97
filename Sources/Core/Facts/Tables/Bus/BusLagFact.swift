/// How long a member took to reply to pings.
package struct BusLagFact: Fact {
    static let filledBy: [CollectorName] = [.captureBus]

    /// Client address of the member.
    package var node: String
    /// Its node ID.
    package var id: String  // node_id
    /// Pongs that were seen together with their pings.
    package var pongs: Int
    /// Mean wait, milliseconds.
    package var mean: Double  // mean_ms
    /// Longest wait, milliseconds.
    package var maximum: Double  // max_ms
    /// Frame of the pong that took longest.
    package var maximumFrame: Int  // max_frame
    /// Its connection.
    package var stream: Int
    /// Seconds from the start of the capture to that pong.
    package var ended: Double  // ended_s
}
