/// How long a member took to reply to pings.
package struct BusLagFact: Fact {
    static let filledBy: [CollectorName] = [.captureBus]
    static let columnNames: ColumnNames = [
        \.id: "node_id",
        \.mean: "mean_ms",
        \.maximum: "max_ms",
        \.maximumFrame: "max_frame",
        \.ended: "ended_s",
    ]

    /// Client address of the member.
    package var node: AddressText
    /// Its node ID.
    package var id: AddressText
    /// Pongs that were seen together with their pings.
    package var pongs: Int
    /// Mean wait, milliseconds.
    package var mean: Double
    /// Longest wait, milliseconds.
    package var maximum: Double
    /// Frame of the pong that took longest.
    package var maximumFrame: Int
    /// Its connection.
    package var stream: Int
    /// Seconds from the start of the capture to that pong.
    package var ended: Double
}
