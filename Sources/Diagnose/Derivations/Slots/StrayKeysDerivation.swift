import ClusterModel
import Deployment
package import Facts
package import GRDB

/// Keys on masters in slots that they do not own.
package enum StrayKeysDerivation: Derivation {
    package static func derive(from db: Database) throws -> [StrayKeysFact] {
        let owned = try db.rows("SELECT node, slots FROM member WHERE role = 'master' AND slot_count > 0")
            .map { row in (node: row["node"] as NodeName, slots: SlotText.set(row["slots"])) }
        var importing: Set<SlotAt> = []
        var leaving: Set<SlotAt> = []
        for half in try db.rows("SELECT node, slot, direction FROM open_half") {
            let place = SlotAt(node: half["node"], slot: half["slot"])
            if half["direction"] == "importing" { importing.insert(place) } else { leaving.insert(place) }
        }
        let rows = try db.rows(
            """
            SELECT k.node AS node, k.slot AS slot, k.keys AS keys FROM slot_keys AS k
            JOIN node AS n ON n.node = k.node AND n.role = 'master' WHERE k.keys > 0
            """
        )
        var strays: [Group: (slots: SlotSet, keys: Int)] = [:]
        for row in rows {
            let node: NodeName = row["node"]
            let slot: Int = row["slot"]
            let owner = owned.first { $0.slots.contains(slot) }?.node
            guard owner != node else { continue }
            let isMigrating =
                importing.contains(SlotAt(node: node, slot: slot))
                || owner.map { leaving.contains(SlotAt(node: $0, slot: slot)) } ?? false
            let group = Group(node: node, owner: owner, importing: isMigrating)
            var found = strays[group] ?? (SlotSet(), 0)
            found.slots.insert(slot)
            found.keys = found.keys.plus(row["keys"])
            strays[group] = found
        }
        let hidden = try db.rows("SELECT node, hidden_keys FROM key_census WHERE hidden_keys > 0 ORDER BY node").map {
            row in
            let slots = SlotSet.all.subtracting(owned.first { $0.node == row["node"] }?.slots ?? SlotSet())
            return StrayKeysFact(
                node: row["node"],
                slots: slots.description,
                slotCount: slots.count,
                keys: row["hidden_keys"],
                importing: false,
                hidden: true
            )
        }
        let visible = strays.sorted {
            ($0.key.node, $0.key.owner?.text ?? "") < ($1.key.node, $1.key.owner?.text ?? "")
        }.map {
            group,
            found in
            StrayKeysFact(
                node: group.node,
                slots: found.slots.description,
                slotCount: found.slots.count,
                keys: found.keys,
                owner: group.owner,
                importing: group.importing
            )
        }
        return visible + hidden
    }

    private struct SlotAt: Hashable {
        let node: NodeName
        let slot: Int
    }

    private struct Group: Hashable {
        let node: NodeName
        let owner: NodeName?
        let importing: Bool
    }
}
