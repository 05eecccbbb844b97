/// The traffic of all clients over time: at most 300 consecutive intervals.
///
/// A request counts toward the interval in which it was sent. Under TLS, a request is an estimate: data from the client,
/// up to the next data from the server.
package struct TrafficIntervalFact: Fact {
    static let filledBy: [CollectorName] = [.capture]
    static let columnNames: ColumnNames = [
        \.began: "began_s",
        \.totalMicroseconds: "total_us",
        \.maximum: "max_us",
    ]

    /// Start of the interval, RFC 3339 in UTC.
    package var at: PublicText
    /// Seconds from the start of the capture to that time.
    package var began: Double
    /// Length of the interval, seconds.
    package var seconds: Double
    /// Number of the last TCP frame in the interval; NULL if there is none.
    package var lastFrame: Int?
    /// Requests.
    package var requests: Int
    /// Requests that got an error, including MOVED and ASK.
    package var errors: Int
    /// Requests whose connection was closed before a reply came.
    package var unanswered: Int
    /// Bytes of the requests and their replies.
    package var bytes: Int
    /// Requests with a usable latency.
    package var timed: Int
    /// Sum of their latencies, microseconds.
    package var totalMicroseconds: Double
    /// The longest latency, microseconds.
    package var maximum: Double?
}
