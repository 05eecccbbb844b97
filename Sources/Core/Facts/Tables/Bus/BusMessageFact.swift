/// Messages of one type from one member to another host.
package struct BusMessageFact: Fact {
    static let filledBy: [CollectorName] = [.captureBus]
    static let columnNames: ColumnNames = [
        \.from: "source",
        \.to: "destination",
    ]

    /// Client address of the sender, or its host.
    package var sender: AddressText
    /// Its node ID; NULL for light headers until a full header identifies the sender.
    package var senderID: AddressText?
    /// Host that it came from.
    package var from: AddressText
    /// Host that it went to.
    package var to: AddressText
    /// PING, PONG, MEET, FAIL, PUBLISH, FAILOVER_AUTH_REQUEST, FAILOVER_AUTH_ACK, UPDATE, MFSTART, MODULE or
    /// PUBLISHSHARD.
    package var type: PublicText
    /// Bytes.
    package var bytes: Int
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
