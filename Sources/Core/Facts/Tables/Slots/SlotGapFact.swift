package import ClusterModel

/// Slots that are unassigned in every view, with the owner that the evidence suggests.
package struct SlotGapFact: Fact {
    static let filledBy: [CollectorName] = [.clusterNodes]

    /// First slot of the range.
    package var firstSlot: Int
    /// Last slot of the range.
    package var lastSlot: Int
    /// The range as text.
    package var slots: String
    /// How many slots.
    package var slotCount: Int
    /// Master that should own them; NULL if nothing names one.
    package var owner: NodeName?
    /// keys (it holds keys of these slots), neighbours (it owns the slots on both sides), one_neighbour, or
    /// fewest_slots.
    package var ownerReason: SlotOwnerEvidence?
    /// Keys of these slots that the owner holds; NULL if not counted.
    package var keys: Int?
}

/// Why a master should own unassigned slots; the raw values are those of `slot_gap.owner_reason`.
package enum SlotOwnerEvidence: String, Sendable, FactConvertible {
    case keys
    /// It is the only master with keys that no slot lists.
    case hiddenKeys = "hidden_keys"
    case neighbours
    case oneNeighbour = "one_neighbour"
    case fewestSlots = "fewest_slots"
}
