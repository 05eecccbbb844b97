/// The requests that waited the longest: at most twenty, above one millisecond, and one for each pipeline.
package struct SlowRequestFact: Fact {
    static let filledBy: [CollectorName] = [.captureClients]
    static let columnNames: ColumnNames = [
        \.milliseconds: "ms",
        \.began: "began_s",
        \.ended: "ended_s",
        \.isCheap: "cheap",
    ]

    /// Host of the client.
    package var client: AddressText
    /// Address of the node.
    package var node: AddressText
    /// The command.
    package var command: PublicText
    /// Slot of its first key.
    package var slot: Int?
    /// Name of its first key; NULL without --include-user-data.
    package var key: String?
    /// Milliseconds from the last byte of the request to the first of the reply, or to the end.
    package var milliseconds: Double
    /// Time of the reply or of the end, RFC 3339 in UTC.
    package var at: PublicText
    /// Frame of the request.
    package var requestFrame: Int
    /// Frame of the reply; without one, the last of its connection.
    package var replyFrame: Int
    /// Bytes of the reply.
    package var replyBytes: Int
    /// The connection.
    package var stream: Int
    /// Seconds from the start of the capture to the request.
    package var began: Double
    /// Seconds from the start of the capture to the reply.
    package var ended: Double
    /// Time of the request, RFC 3339 in UTC.
    package var beganAt: PublicText
    /// 1 if the connection or the capture ended before a reply came.
    package var unanswered: Bool
    /// 1 if this command, with a request and a reply of this size, can't cost that much time: it waited for something
    /// else.
    package var isCheap: Bool?
}
