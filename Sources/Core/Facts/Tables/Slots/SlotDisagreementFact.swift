package import ClusterModel

/// A node that maps slots to an owner other than the master that claims them.
package struct SlotDisagreementFact: Fact {
    static let filledBy: [CollectorName] = [.clusterNodes]

    /// Address of the node whose map differs.
    package var observer: NodeName
    /// The slots, as ranges.
    package var slots: String
    /// Slot count.
    package var slotCount: Int
    /// Address of the owner in its map; NULL if unassigned.
    package var seenOwner: NodeName?
    /// Address of the master that claims them and that most others name.
    package var owner: NodeName
    /// Config epoch of the owner in its map.
    package var seenEpoch: Int?
    /// Config epoch of the claiming owner.
    package var ownerEpoch: Int?
}
