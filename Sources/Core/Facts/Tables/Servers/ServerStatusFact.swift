package import ClusterModel

/// Whether each node keeps its data on disk, and whether it is loading data now.
package struct ServerStatusFact: Fact {
    static let filledBy: [CollectorName] = [.connect]

    /// Address of the node.
    package var node: NodeName
    /// 1 if it has a save point; NULL if its settings are unknown.
    package var savesRDB: Bool?
    /// 1 if it has a save point or writes an AOF, 0 if it is known to do neither, and otherwise NULL.
    package var persists: Bool?
    /// 1 while it loads an RDB file or an AOF, after a start or a full sync.
    ///
    /// Meanwhile, the ages and offsets in its INFO replication, and in that of its master, do not advance.
    package var loading: Bool
}
