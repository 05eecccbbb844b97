/// A client's usage pattern, detected from the order and timing of its requests.
package struct TrafficPatternFact: Fact {
    static let filledBy: [CollectorName] = [.captureClients]
    static let indexes = [["node"]]

    /// Host of the client.
    package var client: AddressText
    /// Address of the node.
    package var node: AddressText
    /// behind_blocking, abandons_blocking, abandons_pipeline, reads_while_muted, malformed_request, reads_from_now,
    /// forged_reset, open_transaction, split_request, expiry_in_past, expiry_in_ms, names_user, misses_elsewhere,
    /// refills or unheard_publish.
    package var accessPattern: PublicText
    /// Occurrences; in long captures, only a sample of the keys is followed.
    package var count: Int
    /// Frame number of the first, as in Wireshark.
    package var firstFrame: Int
    /// Connection of the first.
    package var stream: Int
    /// Seconds from the first to the last.
    package var seconds: Double
}
