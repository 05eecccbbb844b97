/// A way in which a client uses its connections that shows only in the order and timing of requests.
package struct TrafficHabitFact: Fact {
    static let filledBy: [CollectorName] = [.captureClients]

    /// Host of the client.
    package var client: String
    /// Address of the node.
    package var node: String
    /// behind_blocking, abandons_blocking, open_transaction, split_request, expiry_in_past, expiry_in_ms or names_user.
    package var habit: String
    /// Occurrences.
    package var count: Int
    /// Frame number of the first, as in Wireshark.
    package var firstFrame: Int
    /// Connection of the first.
    package var stream: Int
    /// Seconds from the first to the last.
    package var seconds: Double
}
