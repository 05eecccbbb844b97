package import ClusterModel

/// The sender's state in a full header, apart from the slot map.
package struct BusHeader: Sendable, Hashable {
    package let sender: BusSender
    /// The sender's master, nil if it is not a replica.
    package let master: NodeID?
    /// Client port; the TLS port with `tls-cluster`.
    package let port: UInt16
    /// Bus port; nil in version 0, where it is the client port + 10000.
    package let busPort: UInt16?
    /// `cluster-announce-ip`, empty unless set; nil in version 0.
    package let announcedIP: String?
    /// How many extensions follow the gossip (7.0 on).
    package let extensionCount: Int
    package let flags: BusNodeFlags
    /// Whether the sender considers the cluster down.
    package let isClusterDown: Bool
    package let messageFlags: BusMessageFlags

    /// Reads it, nil for light headers, unknown versions and incomplete data.
    init?(_ bytes: UnsafeRawBufferPointer, envelope: BusEnvelope) {
        guard let layout = envelope.layout, bytes.count >= layout.headerLength, let sender = BusSender(bytes) else {
            return nil
        }
        self.sender = sender
        master = bytes.nodeID(at: BusLayout.master)
        port = bytes.number(at: layout.port)
        flags = BusNodeFlags(rawValue: bytes.number(at: layout.flags))
        isClusterDown = bytes[layout.state] != 0
        messageFlags = BusMessageFlags(rawValue: bytes[layout.messageFlags])
        if let newer = layout.version1Fields {
            busPort = bytes.number(at: newer.busPort)
            announcedIP = bytes.text(at: newer.announcedIP, length: BusLayout.ipLength)
            extensionCount = Int(bytes.number(at: newer.extensionCount, as: UInt16.self))
        } else {
            busPort = nil
            announcedIP = nil
            extensionCount = 0
        }
    }
}

/// Flags of one message, not of its sender.
package struct BusMessageFlags: OptionSet, Sendable, Hashable {
    package let rawValue: UInt8

    package init(rawValue: UInt8) { self.rawValue = rawValue }

    /// Vote even if the master seems to be up; see ``BusElection/isManual``.
    package static let forceAck = BusMessageFlags(rawValue: 2)
    /// Extensions follow the gossip.
    package static let extensions = BusMessageFlags(rawValue: 4)
}
