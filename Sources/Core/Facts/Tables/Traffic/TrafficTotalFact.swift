/// A command, over all clients and nodes.
package struct TrafficTotalFact: Fact {
    static let filledBy: [CollectorName] = [.captureClients]

    /// Command, with its subcommand.
    package var command: String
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
    package var meanMicroseconds: Double?  // mean_us
    /// Median latency.
    package var p50: Double?  // p50_us
    /// 90th percentile.
    package var p90: Double?  // p90_us
    /// 99th percentile.
    package var p99: Double?  // p99_us
    /// 99.9th percentile.
    package var p999: Double?  // p999_us
    /// The longest latency, microseconds.
    package var maximum: Double?  // max_us
    /// Frame of the reply that took longest.
    package var maximumFrame: Int?  // max_frame
}
