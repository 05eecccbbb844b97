package import ClusterModel

/// Keys on a master in slots that it does not own.
package struct StrayKeysFact: Fact {
    static let filledBy: [CollectorName] = [.slotKeys]

    /// Address of the master that holds them.
    package var node: NodeName
    /// The slots, as ranges.
    package var slots: String
    /// Slot count.
    package var slotCount: Int
    /// How many keys.
    package var keys: Int
    /// Address of the owner of these slots; NULL if there are several or none.
    package var owner: NodeName?
    /// 1 if these slots are being migrated: this node imports them, or their owner is migrating them.
    package var importing: Bool
    /// 1 if the server hides them: they are somewhere in these slots.
    package var hidden: Bool?
}
