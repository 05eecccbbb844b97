package import ClusterModel

/// An unresponsive server or Sentinel, with the reason that rules and repairs use.
package struct AbsentMemberFact: Fact {
    static let filledBy: [CollectorName] = [.clusterNodes, .info]

    /// Its address, or a prefix of its ID if the cluster has lost the address.
    package var node: NodeName
    /// Its ID, as in `member`; NULL for a Sentinel, and for a server that no other node lists.
    package var id: String?
    /// The host in its address.
    package var host: String?
    /// stopped, removed, hung, host_unreachable, replaced, address_lost or never_reached.
    package var reason: String
    /// 1 if most of the nodes that know it have lost contact with it, too.
    package var suspected: Bool
    /// 1 if it may be serving clients on the other side of a network partition.
    package var mayServe: Bool
}
