package import ClusterModel

/// Slots that two masters claim, each in its own view.
package struct SlotConflictFact: Fact {
    static let filledBy: [CollectorName] = [.clusterNodes]

    /// Address of the master with the lower config epoch.
    package var node: NodeName
    /// Address of the master with the higher config epoch.
    package var other: NodeName
    /// The slots, as ranges.
    package var slots: String
    /// Slot count.
    package var slotCount: Int
    /// Config epoch of the first.
    package var epoch: Int
    /// Config epoch of the other.
    package var otherEpoch: Int
    /// Keys of these slots at the first; NULL if not counted.
    package var keys: Int?
    /// Keys of these slots at the other.
    package var otherKeys: Int?
}
