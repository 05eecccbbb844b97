/// A TCP connection: client, bus, replication, TLS, or opened but never used.
package struct FlowFact: Fact {
    static let filledBy: [CollectorName] = [.capture]
    static let indexes = [["client_host", "server"], ["server"]]
    static let columnNames: ColumnNames = [
        \.protocolVersion: "protocol",
        \.handshakeMilliseconds: "handshake_ms",
        \.roundTrip: "round_trip_ms",
        \.isOneSided: "one_sided",
        \.clientUnheard: "client_unheard_s",
        \.serverUnheard: "server_unheard_s",
        \.serverZeroWindow: "server_zero_window_s",
        \.waited: "waited_s",
        \.idleBefore: "idle_before_s",
        \.tlsTotalMicroseconds: "tls_total_us",
        \.tlsMaximum: "tls_max_us",
    ]

    /// Number of the connection: tcp.stream in Wireshark, if the capture is one file.
    package var stream: Int
    /// The capture that it starts in.
    package var file: PathText
    /// resp, bus, replication, tls, or unknown: no identifying data was sent.
    package var kind: PublicText
    /// The end that opened it, or sends requests: host:port.
    package var client: AddressText
    /// The client's host.
    package var clientHost: AddressText
    /// The other end: host:port.
    package var server: AddressText
    /// Time of its first packet, RFC 3339 in UTC.
    package var firstAt: PublicText
    /// Time of its last packet.
    package var lastAt: PublicText
    /// Seconds between them.
    package var seconds: Double
    /// Frame number of its first packet.
    package var firstFrame: Int
    /// Frame number of its last packet.
    package var lastFrame: Int
    /// Packets.
    package var packets: Int
    /// Payload from the client, each byte counted once.
    package var clientBytes: Int
    /// Payload from the server.
    package var serverBytes: Int
    /// Requests.
    package var commands: Int
    /// Requests whose reply is known.
    package var replies: Int
    /// Errors in replies.
    package var errors: Int
    /// Requests not matched to a reply.
    package var unpaired: Int
    /// Values from the server that answer no request: pushes, messages, MONITOR.
    package var unasked: Int
    /// Most requests in flight at once.
    package var deepestPipeline: Int
    /// 2 or 3; NULL where there is no RESP.
    package var protocolVersion: Int?
    /// answered, requested (no response), refused, or missed: its start is not in the capture.
    package var handshake: PublicText
    /// SYN to SYN-ACK, milliseconds.
    package var handshakeMilliseconds: Double?
    /// client or server; NULL if it was open at the end.
    package var closedBy: PublicText?
    /// 1 if a RST ended it.
    package var wasReset: Bool
    /// 1 if one direction is missing altogether.
    package var isOneSided: Bool
    /// Places where bytes are missing in the capture.
    package var holes: Int
    /// Bytes missing there.
    package var holeBytes: Int
    /// How often request/reply matching was lost.
    package var desyncs: Int
    /// Retransmitted segments.
    package var retransmissions: Int
    /// Out-of-order segments.
    package var outOfOrder: Int
    /// Packets that were captured twice.
    package var duplicates: Int
    /// Packets truncated by the snap length.
    package var cutPackets: Int
    /// Packets in which the client advertised a zero window.
    package var clientZeroWindows: Int
    /// The same for the server.
    package var serverZeroWindows: Int
    /// 1 if AUTH or HELLO with a password went over it in plain text.
    package var sentPassword: Bool
    /// Cluster bus messages.
    package var busMessages: Int
    /// Seconds without a request or reply before its end; NULL if it was open at the end.
    package var idleSeconds: Double?
    /// TCP keep-alive probes in a row without any packet from the other side.
    package var unansweredProbes: Int
    /// 1 if the server replied to a request in plain text with a TLS record.
    package var answeredTLS: Bool
    /// 1 if the client sent QUIT.
    package var saidQuit: Bool
    /// Requests without a reply when it or the capture ended; blocking commands count only if the server closed it.
    package var unanswered: Int
    /// Longest time that the client kept retransmitting unacknowledged bytes, seconds.
    package var clientUnheard: Double
    /// The same for the server.
    package var serverUnheard: Double
    /// Why the TLS handshake was refused, if it was.
    package var tlsAlert: PublicText?
    /// Who refused it: client or server.
    package var tlsRefusedBy: PublicText?
    /// Requests for keys that succeeded.
    package var served: Int?
    /// The command that got the last reply, if that reply was an error.
    package var lastRefused: PublicText?
    /// Longest time that the server's window stayed zero, seconds.
    package var serverZeroWindow: Double?
    /// Frame at which the longest run of retransmissions began; NULL without one.
    package var unheardFrame: Int?
    /// Payload of the segment that was retransmitted in that run.
    package var unheardBytes: Int?
    /// 1 or 2 if it began with a PROXY protocol header; client is then the one that the header names.
    package var proxyVersion: Int?
    /// Host that sent that header.
    package var proxyHost: AddressText?
    /// Command of the oldest request without a reply; NULL under TLS.
    package var unansweredCommand: PublicText?
    /// 1 if that request is a blocking command, or may be one because of TLS.
    package var unansweredMayBlock: Bool?
    /// Frame of that request.
    package var unansweredFrame: Int?
    /// Seconds that the request had waited when the connection or the capture ended.
    package var waited: Double?
    /// Seconds without a request or reply before that request or an earlier FIN, as far as the capture shows.
    package var idleBefore: Double?
    /// TTL or hop limit of the server's first packets.
    package var serverTTL: Int?
    /// TTL or hop limit of the RST that ended the connection.
    package var resetTTL: Int?
    /// Bytes that one end never received although later bytes had reached it; the capture did not lose these bytes.
    package var undeliveredBytes: Int?
    /// Under TLS, how often the client sent data and waited for the server; NULL if the two did not alternate.
    package var tlsExchanges: Int?
    /// Sum of those waits, microseconds.
    package var tlsTotalMicroseconds: Double?
    /// The longest of those waits, microseconds.
    package var tlsMaximum: Double?
    /// 1 if the segment of unheard_bytes arrived in the end: it was acknowledged, or answered with a RST.
    package var unheardArrived: Bool?
    /// Payload of the client's largest segment.
    package var largestClientSegment: Int?
    /// The same for the server.
    package var largestServerSegment: Int?
    /// SYN to the end of the handshake, milliseconds: a whole round trip, wherever the capture was taken.
    package var roundTrip: Double?
    /// Requests in the longest run of one command for keys in which each waited for the reply to the one before.
    package var runRequests: Int?
    /// The command of that run.
    package var runCommand: PublicText?
    /// Seconds from its first request to its last.
    package var runSeconds: Double?
    /// Frame of its first request.
    package var runFrame: Int?
}
