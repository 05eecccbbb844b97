package import ClusterModel

/// A line of a nodes.conf: a node as the file's owner last knew it.
package struct NodesConfMemberFact: Fact {
    static let filledBy: [CollectorName] = [.nodesConf]

    /// Address that the file's owner would have.
    package var node: NodeName
    /// Path of the file.
    package var file: PathText
    /// Node ID.
    package var id: AddressText
    /// Address in the file, host:port.
    package var address: AddressText?
    /// 1 for the owner's own line.
    package var isSelf: Bool
    /// master or replica.
    package var role: Role
    /// ID of its master, for a replica.
    package var masterID: AddressText?
    /// Flags as written.
    package var flags: PublicText
    /// Its slots, as ranges.
    package var slots: PublicText?
    /// Slot count.
    package var slotCount: Int
    /// Config epoch.
    package var configEpoch: Int?
    /// Shard ID (7.2+).
    package var shardID: AddressText?
}
