/// A period of at least 250 ms in which requests waited, and a node sent nothing to any captured client.
///
/// Blocking commands do not count. Under TLS, only handshakes and connections whose replies are usually prompt count.
package struct TrafficStallFact: Fact {
    static let filledBy: [CollectorName] = [.capture]
    static let columnNames: ColumnNames = [
        \.began: "began_s",
        \.milliseconds: "ms",
        \.hasUnanswered: "unanswered",
        \.isCheap: "cheap",
    ]

    /// Address of the node.
    package var node: AddressText
    /// Start of the period, RFC 3339 in UTC.
    package var beganAt: PublicText
    /// Seconds from the start of the capture to that time.
    package var began: Double
    /// Length of the period, milliseconds.
    package var milliseconds: Double
    /// Connections that waited for at least 250 ms of it.
    package var connections: Int
    /// 1 if a connection or the capture ended before a reply came.
    package var hasUnanswered: Bool
    /// 1 if none of the waiting commands can cost that much time; 0 under TLS.
    package var isCheap: Bool
    /// 1 if TLS may hide blocking commands: no handshake waited, and no reply came long after its client had left.
    package var mayBlock: Bool?
    /// The command that waited first; NULL under TLS.
    package var command: PublicText?
    /// Frame of that request.
    package var firstFrame: Int
    /// Frame at which the last wait ended.
    package var lastFrame: Int
    /// Connection of the first request.
    package var stream: Int
}
