/// One node as one observer describes it: a line of `CLUSTER NODES` or `nodes.conf`.
@dynamicMemberLookup
package struct ClusterNode: Sendable, Hashable {
    /// All that the line says apart from times; observers that say the same share it.
    package private(set) var advertised: NodeDescription
    /// When the pending ping was sent, Unix time in milliseconds; 0 if none is pending.
    package var pingSent: Int64 = 0
    /// When the last pong came, Unix time in milliseconds; 0 if none came.
    ///
    /// Meaningless on the `myself` line, where some versions put the time of the answer.
    package var pongReceived: Int64 = 0

    package init(id: NodeID) { advertised = NodeDescription(NodeDescription.Attributes(id: id)) }

    init(advertised: NodeDescription, pingSent: Int64, pongReceived: Int64) {
        self.advertised = advertised
        self.pingSent = pingSent
        self.pongReceived = pongReceived
    }

    /// A field of the description: `node.slots`, `node.flags`.
    package subscript<Value>(dynamicMember part: WritableKeyPath<NodeDescription.Attributes, Value>) -> Value {
        @inlinable get { advertised.attributes[keyPath: part] }
        set {
            var attributes = advertised.attributes
            attributes[keyPath: part] = newValue
            advertised = NodeDescription(attributes)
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

    /// Where clients reach it, nil while host or port is unknown.
    package var endpoint: Endpoint? { advertised.attributes.endpoint }

    package var shardID: String? { advertised.attributes.extras["shard-id"] }

    /// Client port for TLS, nil if there is none or none is written.
    package var tlsPort: Int? {
        advertised.attributes.extras["tls-port"].flatMap { Int($0) }.flatMap { $0 == 0 ? nil : $0 }
    }
}
