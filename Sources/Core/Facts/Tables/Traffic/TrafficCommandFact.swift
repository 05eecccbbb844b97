/// Usage and latency of a command, per client host and node.
package struct TrafficCommandFact: Fact {
    static let filledBy: [CollectorName] = [.captureClients]
    static let indexes = [["client", "node"], ["node"]]
    static let columnNames: ColumnNames = [
        \.isDangerous: "dangerous",
        \.meanMicroseconds: "mean_us",
        \.p50: "p50_us",
        \.p90: "p90_us",
        \.p99: "p99_us",
        \.p999: "p999_us",
        \.maximum: "max_us",
        \.maximumFrame: "max_frame",
        \.lastSeconds: "last_s",
    ]

    /// Host of the client.
    package var client: AddressText
    /// Address of the node, as the client used it.
    package var node: AddressText
    /// Command, with its subcommand; (unknown) for unrecognized commands.
    package var command: PublicText
    /// 1 if it writes.
    package var writes: Bool
    /// 1 if it can stop a server or lose data.
    package var isDangerous: Bool
    /// Requests.
    package var calls: Int
    /// Requests whose reply is known.
    package var replies: Int
    /// Errors in the replies.
    package var errors: Int
    /// Replies that report a miss.
    package var misses: Int
    /// Bytes of the requests.
    package var requestBytes: Int
    /// Bytes of the replies.
    package var replyBytes: Int
    /// Bytes of the largest request.
    package var largestRequest: Int
    /// Bytes of the largest reply.
    package var largestReply: Int
    /// Its frame number.
    package var largestReplyFrame: Int
    /// Requests with a usable latency: non-blocking and reliably paired.
    package var timed: Int
    /// Mean latency, microseconds, from the last byte of the request to the first of the reply.
    package var meanMicroseconds: Double?
    /// Median latency; NULL where nothing was timed or memory was short.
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
    /// Time of the first request, RFC 3339 in UTC.
    package var firstAt: PublicText
    /// Time last seen.
    package var lastAt: PublicText
    /// Seconds from the start of the capture to the last one.
    package var lastSeconds: Double
    /// Frame of the first request.
    package var firstFrame: Int
    /// Frame last seen.
    package var lastFrame: Int
    /// Connection of the first.
    package var stream: Int
    /// Time of the last reply that was neither an error nor a miss; NULL without one.
    package var lastSuccessAt: PublicText?
}
