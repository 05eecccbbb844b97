/// Connections that were denied access, at least at first.
package struct TrafficLoginFact: Fact {
    static let filledBy: [CollectorName] = [.captureClients]
    static let indexes = [["client", "node"]]

    /// Host that connected.
    package var client: AddressText
    /// Client address that a replica announced on them; NULL for clients, and where it was not seen.
    package var replica: AddressText?
    /// Address that they went to.
    package var node: AddressText
    /// 1 if they carried a replica handshake.
    package var isReplica: Bool
    /// no_password, late (a password came after the first refusal), wrong_password, no_permission, protected (mode),
    /// too_many_clients, or refused (a master that can not serve a replica now).
    package var outcome: PublicText
    /// Occurrences.
    package var count: Int
    /// Rate per second; NULL if seen only once.
    package var perSecond: Double?
    /// Time first seen, RFC 3339 in UTC.
    package var firstAt: PublicText
    /// Time last seen.
    package var lastAt: PublicText
    /// Frame number of the first, as in Wireshark.
    package var firstFrame: Int
    /// Frame number of the last.
    package var lastFrame: Int
    /// Connection of the first.
    package var stream: Int
    /// Seconds from the first to the last.
    package var seconds: Double
    /// 1 if a later connection got further.
    package var isOver: Bool?
}
