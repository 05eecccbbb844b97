/// Connections with data from the client, but no RESP replies or bus messages.
package struct TrafficUnparsedFact: Fact {
    static let filledBy: [CollectorName] = [.capture]
    static let columnNames: ColumnNames = [\.isBus: "bus"]

    /// Host that connected.
    package var client: AddressText
    /// Address that it went to.
    package var server: AddressText
    /// resp (requests without a reply), tls, http, text (lines without a reply) or other.
    package var kind: PublicText
    /// 1 if it is the bus port of a member.
    package var isBus: Bool
    /// Client address of that member.
    package var node: AddressText?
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
}
