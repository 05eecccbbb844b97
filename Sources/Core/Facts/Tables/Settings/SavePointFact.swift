package import ClusterModel

/// A save point (directive save): after this number of seconds, if this many keys changed, an RDB is written.
///
/// A node without rows never saves automatically.
package struct SavePointFact: Fact {
    static let filledBy: [CollectorName] = [.config]

    /// Address of the node.
    package var node: NodeName
    /// Seconds since the last RDB.
    package var seconds: Int
    /// Minimum number of changes since then.
    package var changes: Int
}
