/// An error that clients got.
///
/// MOVED and ASK are in redirect.
package struct TrafficErrorFact: Fact {
    static let filledBy: [CollectorName] = [.captureClients]
    static let indexes = [["client", "node"]]
    static let columnNames: ColumnNames = [\.isOptional: "optional"]

    /// Host of the client.
    package var client: AddressText
    /// Address of the node.
    package var node: AddressText
    /// Command that got it; (connect) if unsolicited.
    package var command: PublicText
    /// The code, for example CLUSTERDOWN.
    package var code: PublicText
    /// The start of the text, if it is a built-in server message; NULL otherwise: it may hold user data.
    package var reason: PublicText?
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
    /// Rate per second; NULL if seen only once.
    package var perSecond: Double?
    /// 1 if libraries only try this command, and work without it: CLIENT SETINFO, COMMAND DOCS; also CONFIG GET if
    /// the client kept working after it.
    package var isOptional: Bool?
    /// For NOPERM, what the user may not use: command, key or channel.
    package var denied: PublicText?
    /// For NOPERM, the ACL user, if the error or AUTH names it.
    package var user: UserNameText?
    /// The first sentence of the text, up to any word that may be user data.
    package var message: PublicText?
    /// 1 if later requests have succeeded that the cause of this error would have prevented.
    package var isOver: Bool?
}
