import ClusterModel
import Deployment
import GRDB

/// Adjacent slots in the same state.
package struct SlotSegment: Sendable, Hashable {
    package enum Kind: Sendable, Hashable {
        /// Owned by the master of this shard, counted from 0 in the order of the picture.
        case owned(shard: Int)
        /// Claimed by two masters.
        case conflict(String)
        /// Owned by nobody.
        case gap
    }

    package let first: Int
    package let last: Int
    package let kind: Kind

    static func all(_ owners: [Server], in db: Database) throws -> [SlotSegment] {
        var kinds = [Kind](repeating: .gap, count: 16384)
        for (shard, owner) in owners.enumerated() {
            for slot in owner.listedSlots ?? SlotSet() { kinds[slot] = .owned(shard: shard) }
        }
        // While slots move between two nodes, their replies are from different times.
        let conflicts = """
            SELECT c.slots, c.node, c.other FROM slot_conflict AS c
            WHERE NOT EXISTS (SELECT 1 FROM open_slot AS o WHERE o.node IN (c.node, c.other) AND o.peer IN (c.node, c.other))
            """
        for row in try Row.fetchAll(db, sql: conflicts) {
            let claimants = "\(row["node"] as String) and \(row["other"] as String)"
            for slot in SlotSet(text: row["slots"]) ?? SlotSet() { kinds[slot] = .conflict(claimants) }
        }
        return segments(kinds)
    }

    static func segments(_ fates: [Kind]) -> [SlotSegment] {
        var segments: [SlotSegment] = []
        var start = 0
        for slot in fates.indices where slot + 1 == fates.count || fates[slot + 1] != fates[slot] {
            segments.append(SlotSegment(first: start, last: slot, kind: fates[slot]))
            start = slot + 1
        }
        return segments
    }
}
