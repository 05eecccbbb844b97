/// What a replica last reported about itself in a captured reply to INFO.
package struct TrafficReplicaFact: Fact {
    static let filledBy: [CollectorName] = [.captureClients]

    /// Address of the replica.
    package var node: AddressText
    /// Address of its master.
    package var master: AddressText
    /// Its replica-priority; Sentinel never promotes a replica with 0.
    package var priority: Int
    /// Replies in a row that reported these values.
    package var count: Int
    /// Frame of the first of them, as in Wireshark.
    package var firstFrame: Int
}
