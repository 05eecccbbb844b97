package import ClusterModel

/// The busiest and the fullest slots of a node, from CLUSTER SLOT-STATS (Redis 8.2+, Valkey 8.0+).
package struct SlotStatFact: Fact {
    static let filledBy: [CollectorName] = [.slotStats]
    static let columnNames: ColumnNames = [\.cpuMicroseconds: "cpu_us"]

    /// Address of the node.
    package var node: NodeName
    /// The slot.
    package var slot: Int
    /// Keys in it.
    package var keys: Int?
    /// CPU time spent on its commands, microseconds; NULL if the server does not count it.
    package var cpuMicroseconds: Int?
    /// Bytes read for it.
    package var inputBytes: Int?
    /// Bytes written for it; servers count the replies within a transaction several times.
    package var outputBytes: Int?
}
