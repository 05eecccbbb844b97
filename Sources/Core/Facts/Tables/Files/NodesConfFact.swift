package import ClusterModel

/// The nodes.conf of each node that a config file puts in cluster mode.
package struct NodesConfFact: Fact {
    static let filledBy: [CollectorName] = [.nodesConf]

    /// Address that the node would have.
    package var node: NodeName
    /// Path of the config file that names it.
    package var origin: PathText
    /// Path as the server would open it.
    package var file: PathText
    /// Path without symbolic links: equal for the same file.
    package var realPath: PathText
    /// ok, missing (never started), empty (a new node), corrupt (the server refuses to start) or unreadable.
    package var state: PublicText
    /// The first thing wrong with it, with its line.
    package var problem: MessageText?
    /// How many things are wrong with it.
    package var problems: Int?
    /// Node ID of the node that wrote it.
    package var myID: AddressText?
    /// Node ID at the start of the file, which identifies the cluster even if no line is complete.
    package var firstID: AddressText?
    /// Slots of that node, as ranges.
    package var slots: PublicText?
    /// Nodes that it knows, itself included.
    package var knownNodes: Int?
    /// Highest epoch that it knew.
    package var currentEpoch: Int64?
    /// Seconds since it was written.
    package var ageSeconds: Int?
    /// 1 if the running server may rewrite it, given owner, group and mode; 0 also if it is not a regular file.
    ///
    /// NULL for a server that does not run here.
    package var writable: Bool?
}
