/// Requests by the pattern of their first key, such as user:*:cart; the patterns with the most bytes.
///
/// Only with --include-user-data, else empty.
package struct TrafficKeyPatternFact: Fact {
    static let filledBy: [CollectorName] = [.captureClients]
    static let columnNames: ColumnNames = [\.totalMicroseconds: "total_us"]

    /// The pattern, found as by rcdoctor keys.
    package var pattern: UserText
    /// Requests.
    package var requests: Int
    /// Bytes of the requests and their replies.
    package var bytes: Int
    /// Sum of their latencies, microseconds.
    package var totalMicroseconds: Double
}
