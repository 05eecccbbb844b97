import ClusterModel

/// A server seen in the traffic, by its client address.
struct TrafficNode {
    /// The requests whose first key is in one slot.
    struct SlotLoad {
        /// The bytes of the requests and their replies.
        var bytes = 0
        var reads: UInt32 = 0
        var writes: UInt32 = 0
        /// The reads and writes whose key has a hash tag.
        var tagged: UInt32 = 0
    }

    let key: NodeKey
    /// One element for each slot; nil until there is a request with a key.
    private(set) var slots: UnsafeMutablePointer<SlotLoad>?

    init(key: NodeKey) { self.key = key }

    @inline(__always)
    mutating func count(_ slot: UInt16, write: Bool, isTagged: Bool) {
        if slots == nil { makeSlots() }
        guard let slots else { return }
        if write { slots[Int(slot)].writes &+= 1 } else { slots[Int(slot)].reads &+= 1 }
        if isTagged { slots[Int(slot)].tagged &+= 1 }
    }

    @inline(__always)
    func count(bytes: Int, in slot: UInt16) { slots?[Int(slot)].bytes &+= bytes }

    func free() { slots?.deallocate() }

    private mutating func makeSlots() {
        let memory = UnsafeMutablePointer<SlotLoad>.allocate(capacity: HashSlot.count)
        memory.initialize(repeating: SlotLoad(), count: HashSlot.count)
        slots = memory
    }
}
