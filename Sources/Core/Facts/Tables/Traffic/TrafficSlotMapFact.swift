/// A master in a slot map that a client got: a reply to CLUSTER SLOTS or CLUSTER SHARDS.
package struct TrafficSlotMapFact: Fact {
    static let filledBy: [CollectorName] = [.captureClients]

    /// Host of the client.
    package var client: AddressText
    /// Node that responded.
    package var node: AddressText
    /// Where it sends the client, host:port; NULL where it names no host.
    package var target: AddressText?
    /// The host as in the reply: empty for 'the host you asked', '?' for an unknown host name.
    package var targetHost: AddressText
    /// The port; 0 in the only row of an empty map.
    package var targetPort: Int
    /// Slots that have an owner in the latest map that this client got from this node.
    package var coveredSlots: Int
    /// Maps that named it.
    package var count: Int
    /// Frame number of the first, as in Wireshark.
    package var firstFrame: Int
    /// Frame number of the last.
    package var lastFrame: Int
    /// Connection of the first.
    package var stream: Int
}
