import ClusterModel

/// A server seen in the traffic, by its client address.
struct TrafficNode {
    let key: NodeKey
    /// Requests to each slot: reads first, then writes, then those whose key has a hash tag; nil until there is one.
    private(set) var slots: UnsafeMutablePointer<UInt32>?

    init(key: NodeKey) { self.key = key }

    @inline(__always)
    mutating func count(_ slot: UInt16, write: Bool, isTagged: Bool) {
        if slots == nil { makeSlots() }
        guard let slots else { return }
        slots[Int(slot) &+ (write ? HashSlot.count : 0)] &+= 1
        if isTagged { slots[Int(slot) &+ HashSlot.count &* 2] &+= 1 }
    }

    func free() { slots?.deallocate() }

    private mutating func makeSlots() {
        let memory = UnsafeMutablePointer<UInt32>.allocate(capacity: HashSlot.count * 3)
        memory.initialize(repeating: 0, count: HashSlot.count * 3)
        slots = memory
    }
}
