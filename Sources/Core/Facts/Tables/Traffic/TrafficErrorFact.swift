/// An error that clients got.
///
/// MOVED and ASK are in redirect.
package struct TrafficErrorFact: Fact {
    static let filledBy: [CollectorName] = [.captureClients]
    static let columnNames: ColumnNames = [\.isOptional: "optional"]

    /// Host of the client.
    package var client: String
    /// Address of the node.
    package var node: String
    /// Command that got it; (connect) if unsolicited.
    package var command: String
    /// The code, for example CLUSTERDOWN.
    package var code: String
    /// The start of the text, if it is a built-in server message; NULL otherwise: it may hold user data.
    package var reason: String?
    /// Occurrences.
    package var count: Int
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
    /// 1 if libraries only try this command, and work without it: CLIENT SETINFO, COMMAND DOCS; also CONFIG GET if
    /// the client kept working after it.
    package var isOptional: Bool?
    /// For NOPERM, what the user may not use: command, key or channel.
    package var denied: String?
    /// For NOPERM, the ACL user, if the error or AUTH names it.
    package var user: String?
}
