/// A command, over all clients and nodes.
package struct TrafficTotalFact: Fact {
    static let filledBy: [CollectorName] = [.captureClients]
    static let columnNames: ColumnNames = [
        \.meanMicroseconds: "mean_us",
        \.p50: "p50_us",
        \.p90: "p90_us",
        \.p99: "p99_us",
        \.p999: "p999_us",
        \.maximum: "max_us",
        \.maximumFrame: "max_frame",
    ]

    /// Command, with its subcommand.
    package var command: PublicText
    /// Requests.
    package var calls: Int
    /// Requests whose reply is known.
    package var replies: Int
    /// Errors in the replies.
    package var errors: Int
    /// Bytes of the requests.
    package var requestBytes: Int
    /// Bytes of the replies.
    package var replyBytes: Int
    /// Mean latency, microseconds.
    package var meanMicroseconds: Double?
    /// Median latency.
    package var p50: Double?
    /// 90th percentile.
    package var p90: Double?
    /// 99th percentile.
    package var p99: Double?
    /// 99.9th percentile.
    package var p999: Double?
    /// The longest latency, microseconds.
    package var maximum: Double?
    /// Frame of the reply that took longest.
    package var maximumFrame: Int?
}
