/// One node as one observer describes it: a line of `CLUSTER NODES` or `nodes.conf`.
@dynamicMemberLookup
package struct ClusterNode: Sendable, Hashable {
    /// One word in size, because the views of a thousand nodes have a million lines.
    private enum Storage: Hashable {
        case withoutTimes(NodeDescription)
        indirect case withTimes(NodeDescription, pingSent: Int64, pongReceived: Int64)
    }

    private let storage: Storage

    package init(id: NodeID) { self.init(advertised: NodeDescription(NodeDescription.Attributes(id: id))) }

    init(advertised: NodeDescription, pingSent: Int64 = 0, pongReceived: Int64 = 0) {
        storage =
            pingSent == 0 && pongReceived == 0
            ? .withoutTimes(advertised) : .withTimes(advertised, pingSent: pingSent, pongReceived: pongReceived)
    }

    /// All fields of the line except the times; observers that agree share one instance.
    package var advertised: NodeDescription {
        switch storage {
        case .withoutTimes(let advertised), .withTimes(let advertised, _, _): advertised
        }
    }

    /// When the pending ping was sent, Unix time in milliseconds; 0 if none is pending.
    package var pingSent: Int64 { if case .withTimes(_, let time, _) = storage { time } else { 0 } }

    /// When the last pong came, Unix time in milliseconds; 0 if none came, or ``SharedLines`` did not keep it.
    ///
    /// Meaningless on the `myself` line, where some versions put the time of the reply.
    package var pongReceived: Int64 { if case .withTimes(_, _, let time) = storage { time } else { 0 } }

    /// A field of the description: `node.slots`, `node.flags`.
    package subscript<Value>(dynamicMember part: WritableKeyPath<NodeDescription.Attributes, Value>) -> Value {
        @inlinable get { advertised.attributes[keyPath: part] }
        set {
            var attributes = advertised.attributes
            attributes[keyPath: part] = newValue
            self = ClusterNode(advertised: NodeDescription(attributes), pingSent: pingSent, pongReceived: pongReceived)
        }
    }

    // These are read for each pair of nodes, and from other modules a key path is resolved at run time.
    package var id: NodeID {
        get { advertised.attributes.id }
        set { self[dynamicMember: \.id] = newValue }
    }
    package var flags: NodeFlags {
        get { advertised.attributes.flags }
        set { self[dynamicMember: \.flags] = newValue }
    }
    package var masterID: NodeID? {
        get { advertised.attributes.masterID }
        set { self[dynamicMember: \.masterID] = newValue }
    }

    /// Whether the observer can reach the node; the link state alone may be `connected` for a frozen peer.
    package var isResponsive: Bool {
        isMyself
            || advertised.attributes.linkConnected
                && advertised.attributes.flags.isDisjoint(with: [.handshake, .noaddr, .pfail, .fail])
    }

    package var isMyself: Bool { advertised.attributes.flags.contains(.myself) }
    package var isMaster: Bool { advertised.attributes.flags.contains(.master) }
    package var isReplica: Bool { advertised.attributes.flags.contains(.replica) }

    /// The node's client address; nil if the host or port is unknown.
    package var endpoint: Endpoint? { advertised.attributes.endpoint }

    package var shardID: String? { advertised.attributes.extras["shard-id"] }

}
