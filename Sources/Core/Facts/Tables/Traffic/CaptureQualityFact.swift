/// How reliable the captures are: one row for all that were read together.
package struct CaptureQualityFact: Fact {
    static let filledBy: [CollectorName] = [.capture]
    static let columnNames: ColumnNames = [
        \.isComplete: "complete",
        \.isRenumbered: "renumbered",
    ]

    /// Frames.
    package var frames: Int
    /// Captured bytes.
    package var bytes: Int
    /// Time of the first frame, RFC 3339 in UTC.
    package var firstAt: PublicText?
    /// Time of the last frame.
    package var lastAt: PublicText?
    /// Seconds between them.
    package var seconds: Double
    /// Frames truncated by the snap length.
    package var cutFrames: Int
    /// Frames older than the one before.
    package var timeReversals: Int
    /// Frames without IP.
    package var notIP: Int
    /// IP packets without TCP.
    package var notTCP: Int
    /// IP fragments, which are not reassembled.
    package var fragments: Int
    /// Packets with truncated or invalid headers.
    package var cutHeaders: Int
    /// Frames of a link type that is not known.
    package var unknownLinks: Int
    /// TCP connections.
    package var connections: Int
    /// Client connections.
    package var respConnections: Int
    /// Cluster bus connections.
    package var busConnections: Int
    /// Replication connections.
    package var replicationConnections: Int
    /// TLS connections, which are not decoded.
    package var tlsConnections: Int
    /// Connections of other protocols.
    package var otherConnections: Int
    /// Connections with no identifying data.
    package var silentConnections: Int
    /// Gaps in the captured Redis traffic.
    package var holes: Int
    /// Bytes missing there.
    package var holeBytes: Int
    /// Captured bytes of Redis traffic.
    package var payloadBytes: Int
    /// Redis connections whose start is not in the capture.
    package var midStream: Int
    /// Redis connections captured in one direction only.
    package var oneSided: Int
    /// Retransmitted segments.
    package var retransmissions: Int
    /// Packets that were captured twice.
    package var duplicates: Int
    /// Out-of-order segments.
    package var outOfOrder: Int
    /// Requests.
    package var commands: Int
    /// Requests whose reply is known.
    package var replies: Int
    /// Requests that can't be matched to a reply because data is missing.
    package var unpaired: Int
    /// Cluster bus messages.
    package var busMessages: Int
    /// Cluster bus messages that are truncated or have a wrong length.
    package var busDamaged: Int
    /// 1 if everything was read and all counts are complete.
    package var isComplete: Bool
    /// Frames of client, bus and replication connections, and of failed attempts to connect.
    ///
    /// With the next three and the duplicates, they add up to all frames.
    package var decodedFrames: Int?
    /// Frames of TLS, IPsec and WireGuard.
    package var encryptedFrames: Int?
    /// Frames of other protocols.
    package var otherFrames: Int?
    /// Frames that were not understood: fragments, damaged headers, connections that show no protocol.
    package var unknownFrames: Int?
    /// Tunnels that were decoded, such as VXLAN, separated by commas; NULL for none.
    package var tunnels: PublicText?
    /// 1 if frames are numbered in time order across several captures, as after mergecap.
    package var isRenumbered: Bool?
    /// Connections of rcdoctor itself, which only the counts of frames and captured bytes include.
    package var ownConnections: Int?
    /// Requests on those connections.
    package var ownCommands: Int?
    /// Up to 20 server ports that were ignored as belonging to other services, separated by commas.
    package var otherPorts: PublicText?
}
