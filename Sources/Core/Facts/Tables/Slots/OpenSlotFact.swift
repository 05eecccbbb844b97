package import ClusterModel

/// A slot that a node shows as migrating or importing.
package struct OpenSlotFact: Fact {
    static let filledBy: [CollectorName] = [.clusterNodes]

    /// Node that shows it open.
    package var node: NodeName
    /// The slot.
    package var slot: Int
    /// migrating (leaves this node) or importing (comes to it).
    package var direction: String
    /// ID of the other side.
    package var peerID: String
    /// Address of the other side; NULL if no member has that ID.
    package var peer: NodeName?
    /// 1 if the other side shows the matching half, 0 if not, NULL if it could not be queried.
    package var partnerOpen: Bool?
    /// 1 if the other side, from which this node imports the slot, names this node as its owner already.
    package var handedOver: Bool
    /// Keys of the slot on this node; NULL if not counted.
    package var keysHere: Int?
    /// Keys of the slot on the other side; NULL if not counted.
    package var keysThere: Int?
    /// 1 if either side replied TRYAGAIN, for any slot, while the scan measured rates; NULL if there is no such rate.
    package var failsRequests: Bool?
    /// Master that claims the slot.
    package var owner: NodeName?
}
