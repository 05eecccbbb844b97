package import ClusterModel

/// A newer slot map that one node sends to another: the payload of UPDATE.
package struct BusUpdate: Sendable, Hashable {
    /// The config epoch of the slots' owner.
    package let configEpoch: UInt64
    /// The owner, not the sender.
    package let owner: NodeID?

    static let slotMap = 48
    static let length = 48 + BusLayout.slotMapLength

    init?(_ bytes: UnsafeRawBufferPointer) {
        guard bytes.count >= Self.slotMap else { return nil }
        configEpoch = bytes.number(at: 0)
        owner = bytes.nodeID(at: 8)
    }
}
