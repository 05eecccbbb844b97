package import ClusterModel

/// A stale node ID that some nodes still list, but no server uses.
package struct GhostMemberFact: Fact {
    static let filledBy: [CollectorName] = [.clusterNodes]

    /// The ID.
    package var id: String
    /// Last address that the others give for it; NULL for none.
    package var address: String?
    /// How many nodes list it.
    package var observers: Int
    /// Its flags in their views: fail, noaddr, handshake.
    package var flags: String
    /// ID that responds at that address now.
    package var newID: String?
    /// master or replica.
    package var role: Role
    /// Slots that it still owns by consensus.
    package var slotCount: Int
}
