package import ClusterModel

/// Flags of a node as they appear in headers and gossip of the bus.
///
/// Source: `CLUSTER_NODE_*` in `cluster.h` and `cluster_legacy.h`; the numbers are not those of ``NodeFlags``.
package struct BusNodeFlags: OptionSet, Sendable, Hashable {
    package let rawValue: UInt16

    package init(rawValue: UInt16) { self.rawValue = rawValue }

    package static let master = BusNodeFlags(rawValue: 1)
    package static let replica = BusNodeFlags(rawValue: 2)
    /// Only the sender considers the node unreachable (PFAIL).
    package static let pfail = BusNodeFlags(rawValue: 4)
    /// The majority of masters agreed that the node failed.
    package static let fail = BusNodeFlags(rawValue: 8)
    package static let myself = BusNodeFlags(rawValue: 16)
    package static let handshake = BusNodeFlags(rawValue: 32)
    package static let noaddr = BusNodeFlags(rawValue: 64)
    /// A MEET is still to be sent to the node.
    package static let meet = BusNodeFlags(rawValue: 128)
    /// 4.0 on.
    package static let nofailover = BusNodeFlags(rawValue: 512)
    /// A replica's statement that its master failed (Valkey, after 9.0).
    package static let primaryFailed = BusNodeFlags(rawValue: 8192)

    /// The same as `CLUSTER NODES` would write it; flags with no name there are left out.
    package var asListed: NodeFlags {
        let known = Self.pairs.filter { contains($0.bus) }
        return known.isEmpty ? .noflags : NodeFlags(known.map(\.listed))
    }

    private static let pairs: [(bus: BusNodeFlags, listed: NodeFlags)] = [
        (.master, .master), (.replica, .replica), (.pfail, .pfail), (.fail, .fail), (.myself, .myself),
        (.handshake, .handshake), (.noaddr, .noaddr), (.nofailover, .nofailover),
    ]
}
