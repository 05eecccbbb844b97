import ClusterModel
import Facts

/// Compares a master's key count with the keys in its own slots: any surplus is in other slots, where no client can
/// reach it.
///
/// The cost is bounded by the 16384 slots that the whole cluster has, however many nodes it has. Only a node whose numbers
/// disagree is asked about all other slots as well.
struct KeyCensus {
    let query: KeyQuery
    let owned: SlotSet

    func count() async throws(KeyCountError) -> KeyCounts {
        let (keys, total) = try await query.keysAndTotal(in: Array(owned))
        let held = keys.reduce(0) { $0.plus($1) }
        let isSearched = total > held
        var census = KeyCensusFact(
            node: query.node,
            keys: total,
            ownedKeys: held,
            ownedSlots: owned.count,
            searched: isSearched
        )
        census.setFullestSlot(among: Array(owned), keys: keys)
        guard isSearched else { return KeyCounts(census, strays: []) }
        let others = Array(SlotSet.all.subtracting(owned))
        let counts = try await query.keys(in: others)
        let strays = zip(others, counts).filter { $1 > 0 }.map { SlotKeysFact(node: query.node, slot: $0, keys: $1) }
        if total > strays.reduce(held, { $0.plus($1.keys) }) { census.hiddenKeys = await query.hiddenKeys() }
        return KeyCounts(census, strays: strays)
    }
}

extension KeyCensusFact {
    /// - Parameter keys: the key count of each of the slots, in their order.
    mutating func setFullestSlot(among slots: [Int], keys: [Int]) {
        guard let (slot, count) = zip(slots, keys).max(by: { $0.1 < $1.1 }), count > 0 else { return }
        fullestSlot = slot
        fullestKeys = count
    }
}
