/// MEMORY STATS: one row per metric (4.0+).
package struct MemoryStatFact: Fact {
    static let filledBy: [CollectorName] = [.memoryStats]

    /// Address of the node.
    package var node: String
    /// Name, for example clients.normal; nested ones with a dot.
    package var name: String
    /// Value.
    package var value: Double
}
