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
        let fullest = zip(owned, keys).max { $0.1 < $1.1 }.flatMap { $0.1 > 0 ? $0 : nil }
        var census = KeyCensusFact(
            node: query.node,
            keys: total,
            ownedKeys: held,
            ownedSlots: owned.count,
            fullestSlot: fullest?.0,
            fullestKeys: fullest?.1,
            searched: isSearched
        )
        guard isSearched else { return KeyCounts(census, strays: []) }
        let others = Array(SlotSet.all.subtracting(owned))
        let counts = try await query.keys(in: others)
        let strays = zip(others, counts).filter { $1 > 0 }.map { SlotKeysFact(node: query.node, slot: $0, keys: $1) }
        if total > strays.reduce(held, { $0.plus($1.keys) }) { census.hiddenKeys = await query.hiddenKeys() }
        return KeyCounts(census, strays: strays)
    }
}
