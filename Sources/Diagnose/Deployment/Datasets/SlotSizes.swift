package import ClusterModel

/// The number of keys and their memory in each slot of a cluster, indexed by slot.
package struct SlotSizes: Sendable {
    package var keys = [Int](repeating: 0, count: HashSlot.count)
    package var bytes = [Int](repeating: 0, count: HashSlot.count)
    /// The memory of the largest key that was measured.
    package var largestKeyBytes = [Int](repeating: 0, count: HashSlot.count)
    /// The masters that did not report the sizes of their keys, which are therefore taken to be equal.
    package var unmeasuredMasters: [NodeName] = []

    /// Assumes that the keys of each master are spread evenly over its slots.
    package init(estimatedFrom masters: [Server]) {
        for master in masters {
            let slots = master.slots
            let allKeys = master.keys
            let allBytes = allKeys == 0 ? 0 : master.datasetMemory
            let count = slots.count
            for (index, slot) in slots.enumerated() {
                keys[slot] = allKeys / count + (index < allKeys % count ? 1 : 0)
                bytes[slot] = allBytes / count
            }
        }
    }

    package func keys(in slots: SlotSet) -> Int { slots.reduce(0) { $0.plus(keys[$1]) } }
    package func bytes(in slots: SlotSet) -> Int { slots.reduce(0) { $0.plus(bytes[$1]) } }
    package func largestKeyBytes(in slots: SlotSet) -> Int { slots.reduce(0) { max($0, largestKeyBytes[$1]) } }
}
