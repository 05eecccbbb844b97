package import ClusterModel

/// A server that was a replica of another, outside a cluster; collected only while the group has no single working master.
package struct RecordedLinkFact: Fact {
    static let filledBy: [CollectorName] = [.connect]

    /// Address of the replica.
    package var node: NodeName
    /// Address of its master at that time.
    package var master: NodeName
    /// 1 if the config file of a stopped Sentinel records the link, 0 if an earlier scan does.
    package var bySentinel: Bool
    /// 1 if a later scan saw the replica running as a master.
    package var promoted: Bool
}
