package import ClusterModel

/// One side of an open slot, as the node itself shows it.
package struct OpenHalfFact: Fact {
    static let filledBy: [CollectorName] = [.clusterNodes]

    /// Node that shows it open.
    package var node: NodeName
    /// The slot.
    package var slot: Int
    /// migrating (leaves this node) or importing (comes to it).
    package var direction: PublicText
    /// ID of the other side.
    package var peerID: AddressText
}
