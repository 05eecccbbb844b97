package import ClusterModel

/// A heartbeat's gossip entry about another node.
package struct BusGossip: Sendable, Hashable {
    /// Nil where the field holds no ID, which no server sends.
    package let id: NodeID?
    package let ip: String
    package let port: UInt16
    /// Nil in version 0.
    package let busPort: UInt16?
    package let flags: BusNodeFlags

    static let length = 104

    /// Reads an entry, which must be complete.
    init(_ bytes: UnsafeRawBufferPointer, version: UInt16) {
        id = bytes.nodeID(at: 0)
        ip = bytes.text(at: 48, length: BusLayout.ipLength)
        port = bytes.number(at: 94)
        if version == 0 {
            busPort = nil
            flags = BusNodeFlags(rawValue: bytes.number(at: 96))
        } else {
            busPort = bytes.number(at: 96)
            flags = BusNodeFlags(rawValue: bytes.number(at: 98))
        }
    }
}

/// The gossip of a heartbeat, read entry by entry; see ``BusMessageView`` for how long it may be kept.
package struct BusGossipList: RandomAccessCollection {
    private let bytes: UnsafeRawBufferPointer
    private let version: UInt16
    package let startIndex = 0
    /// How many entries are there; fewer than announced where the message is truncated.
    package let endIndex: Int

    init(_ bytes: UnsafeRawBufferPointer, announced: Int, version: UInt16) {
        self.bytes = bytes
        self.version = version
        endIndex = Swift.min(announced, bytes.count / BusGossip.length)
    }

    package subscript(position: Int) -> BusGossip {
        precondition(indices.contains(position), "no such gossip entry")
        return BusGossip(bytes.slice(position * BusGossip.length, length: BusGossip.length), version: version)
    }
}
