package import ClusterModel

/// A setting or state of a node's host that is normally the same on all hosts of a cluster.
package struct HostSettingFact: Fact {
    static let filledBy: [CollectorName] = [.host]

    /// Address of the node.
    package var node: NodeName
    /// nat, resolver, start-error, io-limit or memory-high.
    package var kind: PublicText
    /// The setting, as the host shows it.
    package var text: MessageText
}
