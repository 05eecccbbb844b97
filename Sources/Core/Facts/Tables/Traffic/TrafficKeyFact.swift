/// The most requested keys.
///
/// Only with --include-user-data, else empty; first keys of requests only.
package struct TrafficKeyFact: Fact {
    static let filledBy: [CollectorName] = [.captureClients]
    static let columnNames: ColumnNames = [\.totalMicroseconds: "total_us"]

    /// Name of the key; non-text bytes as \\xNN.
    package var key: UserText
    /// Length of the name, bytes.
    package var length: Int
    /// Its slot.
    package var slot: Int
    /// Reads, and requests of unknown type.
    package var reads: Int
    /// Requests that write.
    package var writes: Int
    /// Frame of the first request that was counted, as in Wireshark.
    package var firstFrame: Int
    /// Frame last seen.
    package var lastFrame: Int
    /// Bytes of the requests and their replies; NULL in old snapshots.
    package var bytes: Int?
    /// Sum of their latencies, microseconds.
    package var totalMicroseconds: Double?
}
