/// A period when a node's host responded but nothing listened on its ports: the process was down.
package struct TrafficOutageFact: Fact {
    static let filledBy: [CollectorName] = [.capture]
    static let columnNames: ColumnNames = [
        \.began: "began_s",
        \.ended: "ended_s",
    ]

    /// Client address of the node, if known from the bus; else the address that was tried.
    package var node: AddressText
    /// Start, RFC 3339 in UTC: its connections dropped, or the first attempt was refused.
    package var beganAt: PublicText
    /// End: the next connection was accepted.
    ///
    /// NULL if it did not come back in this capture.
    package var endedAt: PublicText?
    /// Seconds from the start of the capture.
    package var began: Double
    /// The same; NULL if it did not come back.
    package var ended: Double?
    /// How long, or until the end of the capture.
    package var seconds: Double
    /// 1 if dropped connections show when it began.
    package var wasUp: Bool
    /// Attempts to connect that were refused meanwhile.
    package var attempts: Int
    /// Connections that it closed as it went down.
    package var connections: Int
    /// Requests of clients that had no reply then.
    package var requests: Int
    /// Frame of the first attempt that was refused.
    package var frame: Int
    /// Connection of that attempt.
    package var stream: Int
}
