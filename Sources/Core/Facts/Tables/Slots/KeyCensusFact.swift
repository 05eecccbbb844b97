package import ClusterModel

/// A master's total key count, compared with the keys in its own slots.
package struct KeyCensusFact: Fact {
    static let filledBy: [CollectorName] = [.slotKeys]

    /// Address of the node.
    package var node: NodeName
    /// Keys in database 0; the smaller of two counts if it changed meanwhile.
    package var keys: Int
    /// Keys in the slots that it owns.
    package var ownedKeys: Int
    /// How many slots it owns.
    package var ownedSlots: Int
    /// Its slot with the most keys; NULL if all are empty.
    ///
    /// If the keys were only sampled, this is exact only for a slot with a large share of the keys.
    package var fullestSlot: Int?
    /// Keys in that slot.
    package var fullestKeys: Int?
    /// 1 if its other slots were counted one by one, since the numbers did not agree.
    package var searched: Bool
    /// Keys that DBSIZE counts and no slot shows; NULL if there was no reason to ask.
    ///
    /// Redis 8.6 and 8.8 hide those of slots that a node neither owns nor imports.
    package var hiddenKeys: Int?
}
