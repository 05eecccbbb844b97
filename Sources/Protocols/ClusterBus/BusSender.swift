package import ClusterModel

/// Who sent a message, and its epochs: bytes 16 to 80 of a full header.
package struct BusSender: Sendable, Hashable {
    /// Nil while the field holds no ID.
    ///
    /// A node in handshake has a random one.
    package let id: NodeID?
    package let currentEpoch: UInt64
    /// A replica sends its master's config epoch.
    package let configEpoch: UInt64
    /// The sender's replication offset, whether it is a master or a replica.
    package let replicationOffset: UInt64

    /// Parses the fields; nil if there are fewer than 80 bytes.
    init?(_ bytes: UnsafeRawBufferPointer) {
        guard bytes.count >= BusLayout.senderEnd else { return nil }
        id = bytes.nodeID(at: BusLayout.sender)
        currentEpoch = bytes.number(at: BusLayout.currentEpoch)
        configEpoch = bytes.number(at: BusLayout.configEpoch)
        replicationOffset = bytes.number(at: BusLayout.replicationOffset)
    }
}
