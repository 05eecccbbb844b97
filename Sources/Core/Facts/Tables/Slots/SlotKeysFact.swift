package import ClusterModel

/// How many keys a node holds in a slot; counted only where it matters.
package struct SlotKeysFact: Fact {
    static let filledBy: [CollectorName] = [.slotKeys]

    /// Node that was queried.
    package var node: NodeName
    /// The slot.
    package var slot: Int
    /// Keys of that slot in this node's memory.
    package var keys: Int
}
