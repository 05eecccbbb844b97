/// Failed connection attempts.
package struct ConnectFailureFact: Fact {
    static let filledBy: [CollectorName] = [.capture]
    static let columnNames: ColumnNames = [\.isBus: "bus"]

    /// Host that tried.
    package var client: AddressText
    /// Address that was tried.
    package var server: AddressText
    /// refused, or unanswered.
    package var outcome: PublicText
    /// Occurrences.
    package var count: Int
    /// Total SYN packets: more than one each where there was no response for a second or more.
    package var syns: Int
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
    /// Rate per second; NULL if seen only once.
    package var perSecond: Double?
    /// Host of the address that was tried.
    package var serverHost: AddressText
    /// 1 if it is the bus port of a member that is known.
    package var isBus: Bool
    /// Client address of that member.
    package var node: AddressText?
    /// 1 if a later connection was established.
    package var isOver: Bool?
}
