package import ClusterModel

/// The network interface with the address of a node, on its host.
package struct NetworkCardFact: Fact {
    static let filledBy: [CollectorName] = [.host]

    /// Address of the node.
    package var node: NodeName
    /// Name of the interface.
    package var device: PathText
    /// Largest packet that it sends.
    package var mtu: Int?
    /// Its hardware address.
    package var card: AddressText?
    /// Its queueing discipline; netem and tbf delay, limit or drop packets on purpose.
    package var queue: PublicText?
    /// Packets with errors since it came up.
    package var errors: Int?
    /// Packets that the host retransmitted while probing the other nodes' ports.
    package var resent: Int?
    /// How often it has lost its link since it was created.
    package var linkLosses: Int?
    /// The queueing discipline that limits the rate, as tc shows it, if packets are waiting in it or were dropped by it.
    package var shaper: MessageText?
}
