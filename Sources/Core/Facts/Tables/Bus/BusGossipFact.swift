/// Gossip from one member about an unhealthy member.
package struct BusGossipFact: Fact {
    static let filledBy: [CollectorName] = [.captureBus]

    /// Client address of the reporting member.
    package var reporter: AddressText
    /// Its node ID.
    package var reporterID: AddressText
    /// Client address of the unhealthy member, or a prefix of its node ID.
    package var subject: AddressText
    /// Its node ID.
    package var subjectID: AddressText
    /// Flags as CLUSTER NODES writes them: fail?, fail, handshake, noaddr.
    package var state: PublicText
    /// Occurrences.
    package var count: Int
    /// Time first seen, RFC 3339 in UTC.
    package var firstAt: PublicText
    /// Time last seen.
    package var lastAt: PublicText
    /// Frame number of the first, as in Wireshark.
    package var firstFrame: Int
    /// Frame number of the last.
    package var lastFrame: Int
    /// Connection of the first: tcp.stream in Wireshark, if the capture is one file.
    package var stream: Int
    /// Seconds from the first to the last.
    package var seconds: Double
}
