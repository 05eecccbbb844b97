/// Failed connection attempts.
package struct ConnectFailureFact: Fact {
    static let filledBy: [CollectorName] = [.capture]
    static let columnNames: ColumnNames = [\.isBus: "bus"]

    /// Host that tried.
    package var client: String
    /// Address that was tried.
    package var server: String
    /// refused, or unanswered.
    package var outcome: String
    /// Occurrences.
    package var count: Int
    /// Total SYN packets: more than one each where there was no response for a second or more.
    package var syns: Int
    /// Time first seen, RFC 3339 in UTC.
    package var firstAt: String
    /// Time last seen.
    package var lastAt: String
    /// Frame number of the first, as in Wireshark.
    package var firstFrame: Int
    /// Frame number of the last.
    package var lastFrame: Int
    /// Connection of the first: tcp.stream in Wireshark, if the capture is one file without a filter.
    package var stream: Int
    /// Seconds from the first to the last.
    package var seconds: Double
    /// Rate per second; NULL if seen only once.
    package var perSecond: Double?
    /// Host of the address that was tried.
    package var serverHost: String
    /// 1 if it is the bus port of a member that is known.
    package var isBus: Bool
    /// Client address of that member.
    package var node: String?
}
