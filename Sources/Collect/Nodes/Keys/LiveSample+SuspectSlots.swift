import ClusterModel
import Samples

extension LiveSample {
    /// Slots that are migrating or importing, claimed by two masters, or unassigned in every view.
    var suspectSlots: SlotSet {
        var owned = SlotSet()
        var open = SlotSet()
        var lines = DistinctLines()
        for view in nodes.compactMap(\.nodes) {
            // Usually the first view has an owner for every slot.
            if owned != .all { for line in lines.add(view) { owned.formUnion(line.slots) } }
            for half in view.myself?.openSlots ?? [] { open.insert(half.slot) }
        }
        open.formUnion(disputedSlots)
        return owned.isEmpty ? open : open.union(SlotSet.all.subtracting(owned))
    }

    /// Slots that two masters claim; none where whole shards are in dispute, as in the middle of a failover.
    private var disputedSlots: SlotSet {
        var claimed = SlotSet()
        var disputed = SlotSet()
        for own in nodes.compactMap({ $0.nodes?.myself }) where own.isMaster {
            disputed.formUnion(claimed.intersection(own.slots))
            claimed.formUnion(own.slots)
        }
        return disputed.count > KeyCounter.slotLimit / 4 ? SlotSet() : disputed
    }
}
