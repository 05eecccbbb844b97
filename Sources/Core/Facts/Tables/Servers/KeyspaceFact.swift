package import ClusterModel

/// Keys of a database of a node.
package struct KeyspaceFact: Fact {
    static let filledBy: [CollectorName] = [.info]
    static let columnNames: ColumnNames = [\.averageTtlMilliseconds: "average_ttl_ms"]

    /// Address of the node.
    package var node: NodeName
    /// Number of the database.
    package var database: Int
    /// Keys in it.
    package var keys: Int
    /// Keys with a time to live.
    package var expires: Int?
    /// Estimated mean time to live, milliseconds.
    package var averageTtlMilliseconds: Int?
    /// Hashes in which a field has a time to live (Redis 7.4+, Valkey 9.0+).
    package var fieldExpires: Int?
}
