package import ClusterModel

/// The network path from one node's host to another node, according to its kernel.
package struct NetworkPathFact: Fact {
    static let filledBy: [CollectorName] = [.host]
    static let columnNames: ColumnNames = [\.roundTrip: "round_trip_ms"]

    /// Address of the node whose host was queried.
    package var node: NodeName
    /// Address of the other node.
    package var peer: AddressText
    /// Interface that packets to it take; NULL if there is no route.
    package var device: PathText?
    /// Interface with the node's own address.
    package var home: PathText?
    /// Router that they are sent to; NULL if they go directly to the other host.
    package var gateway: AddressText?
    /// 1 if both addresses are in one network, so that no router is needed.
    package var near: Bool?
    /// The route, or why there is none, as printed by ip.
    package var route: MessageText?
    /// Hardware address to which the packets are sent.
    package var card: AddressText?
    /// Round-trip time measured by TCP, milliseconds.
    package var roundTrip: Double?
    /// Packets with data that were sent over the open connections between the two.
    package var sent: Int?
    /// How many of them were retransmitted.
    package var resent: Int?
}
