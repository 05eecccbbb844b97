/// A redirection: the node does not serve this slot, or not any more.
package struct RedirectFact: Fact {
    static let filledBy: [CollectorName] = [.captureClients]
    static let indexes = [["client", "node"]]

    /// Host of the client.
    package var client: AddressText
    /// Node that redirected.
    package var node: AddressText
    /// moved or ask.
    package var kind: PublicText
    /// The slot; NULL where there were too many to list.
    package var slot: Int?
    /// Target host:port, as the node reports it.
    package var target: AddressText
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
    /// Host of the target; NULL where the node does not name one.
    package var targetHost: AddressText?
    /// Port of the target.
    package var targetPort: Int?
    /// Rate per second; NULL if seen only once.
    package var perSecond: Double?
}
