/// A password sent in plain text: sender and receiver, never the value.
package struct ClearPasswordFact: Fact {
    static let filledBy: [CollectorName] = [.captureClients]
    static let columnNames: ColumnNames = [\.isLoopback: "loopback"]

    /// Host of the client.
    package var client: AddressText
    /// Address of the node.
    package var node: AddressText
    /// Command that held it.
    package var command: PublicText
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
    /// 1 if it did not leave its host.
    package var isLoopback: Bool
}
