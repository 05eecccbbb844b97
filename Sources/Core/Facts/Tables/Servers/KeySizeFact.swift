package import ClusterModel

/// Histogram of key sizes, in powers of two (INFO keysizes, Redis 8.0+).
package struct KeySizeFact: Fact {
    static let filledBy: [CollectorName] = [.info]

    /// Address of the node.
    package var node: NodeName
    /// Number of the database.
    package var database: Int
    /// strings, lists, sets, zsets or hashes.
    package var kind: String
    /// bytes for strings, items for the others.
    package var unit: String
    /// The keys have this many bytes or items, and less than twice as many.
    package var atLeast: Int
    /// How many keys.
    package var keys: Int
}
