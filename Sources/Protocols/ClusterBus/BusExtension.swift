package import ClusterModel

/// A heartbeat extension (7.0+).
///
/// Source: `clusterMsgPingExt` in `cluster_legacy.h`; Redis and Valkey use type 4 for different extensions.
package enum BusExtension: Sendable, Hashable {
    /// `cluster-announce-hostname`, empty if none is set.
    case hostname(String)
    /// A forgotten node, and the remaining seconds of its ban (7.2+).
    case forgotten(NodeID?, seconds: UInt64)
    /// The shard of the sender (7.2 on); it has the form of a node ID.
    case shard(NodeID?)
    /// Any other type. Its data is not read, and may be a credential: the internal secret of Redis 8.
    case other(UInt16)

    /// Length and type.
    static let headLength = 8

    /// Reads an extension, whose header must be present; if the data is too short for the type, it is `other`.
    init(_ bytes: UnsafeRawBufferPointer) {
        let data = bytes.slice(Self.headLength, length: bytes.count)
        let number: UInt16 = bytes.number(at: 4)
        switch number {
        case 0: self = .hostname(data.text(at: 0, length: 255))
        case 2 where data.count >= 48: self = .forgotten(data.nodeID(at: 0), seconds: data.number(at: 40))
        case 3 where data.count >= 40: self = .shard(data.nodeID(at: 0))
        default: self = .other(number)
        }
    }
}

/// The extensions of a heartbeat, read one by one; stops at the first invalid length.
package struct BusExtensionList: Sequence, IteratorProtocol {
    private var bytes: UnsafeRawBufferPointer
    private var left: Int

    init(_ bytes: UnsafeRawBufferPointer, announced: Int) {
        self.bytes = bytes
        left = announced
    }

    package mutating func next() -> BusExtension? { nextRaw().map { BusExtension($0) } }

    private mutating func nextRaw() -> UnsafeRawBufferPointer? {
        guard left > 0, bytes.count >= BusExtension.headLength else { return nil }
        let length = Int(bytes.number(at: 0, as: UInt32.self))
        guard length >= BusExtension.headLength, length <= bytes.count else { return nil }
        defer {
            bytes = bytes.slice(length, length: bytes.count)
            left -= 1
        }
        return bytes.slice(0, length: length)
    }

    /// Whether the announced number of extensions fills the bytes exactly.
    var isExact: Bool {
        var rest = self
        while rest.nextRaw() != nil {}
        return rest.left == 0 && rest.bytes.isEmpty
    }
}
