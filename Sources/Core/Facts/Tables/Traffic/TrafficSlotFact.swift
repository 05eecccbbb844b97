/// Requests whose first key is in a slot.
package struct TrafficSlotFact: Fact {
    static let filledBy: [CollectorName] = [.captureClients]

    /// Address of the node.
    package var node: AddressText
    /// The slot.
    package var slot: Int
    /// Reads, and requests of unknown type.
    package var reads: Int
    /// Requests that write.
    package var writes: Int
    /// Reads and writes whose key has a hash tag.
    package var tagged: Int
    /// Bytes of these requests and their replies; NULL in old snapshots.
    package var bytes: Int?
}
