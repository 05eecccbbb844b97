package import ClusterModel

/// Slots that a master does not claim itself, though the others assign them to it.
package struct SlotDisownedFact: Fact {
    static let filledBy: [CollectorName] = [.clusterNodes]

    /// Address of the master.
    package var node: NodeName
    /// The slots, as ranges.
    package var slots: String
    /// Slot count.
    package var slotCount: Int
    /// How many others assign it these slots.
    package var observers: Int
    /// Keys of these slots that it holds; NULL if not counted.
    package var keys: Int?
}
