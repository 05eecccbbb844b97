import ClusterModel
import Deployment
import GRDB

/// The slots that each master claims; for a master that reported no view, the majority view is used.
struct SlotClaims {
    struct Claim {
        let id: String
        let node: NodeName
        let epoch: Int
        let slots: SlotSet
    }

    let claims: [Claim]
    /// Slots that more than one master claims for itself.
    let contested: SlotSet
    /// All slots that any master claims.
    let claimed: SlotSet

    init(_ views: Views) {
        var claims: [Claim] = []
        for id in Set(views.own.keys).union(views.consensus.keys).sorted() {
            guard let view = views.own[id] ?? views.consensus[id], !view.slots.isEmpty else { continue }
            claims.append(Claim(id: id, node: view.subject, epoch: view.epoch, slots: SlotText.set(view.slots)))
        }
        self.claims = claims
        var seen = SlotSet()
        var twice = SlotSet()
        for claim in claims where views.own[claim.id] != nil {
            twice.formUnion(seen.intersection(claim.slots))
            seen.formUnion(claim.slots)
        }
        contested = twice
        claimed = claims.reduce(seen) { views.own[$1.id] == nil ? $0.union($1.slots) : $0 }
    }

    /// The claims that overlap these slots, each with the overlap.
    func owners(of slots: SlotSet) -> [(claim: Claim, slots: SlotSet)] {
        guard !slots.isEmpty else { return [] }
        return claims.compactMap { claim in
            let shared = claim.slots.intersection(slots)
            return shared.isEmpty ? nil : (claim, shared)
        }
    }
}

/// Keys that were counted slot by slot.
struct SlotKeyCounts {
    private let counts: [NodeName: [Int: Int]]

    init(_ db: Database) throws {
        counts = try db.rows("SELECT node, slot, keys FROM slot_keys")
            .reduce(into: [:]) { $0[$1["node"] as NodeName, default: [:]][$1["slot"] as Int] = $1["keys"] as Int }
    }

    /// Keys of these slots at a node; nil unless every one of them was counted there.
    func keys(of slots: SlotSet, at node: NodeName) -> Int? {
        guard let counted = counts[node] else { return nil }
        var sum = 0
        for slot in slots {
            guard let keys = counted[slot] else { return nil }
            sum = sum.plus(keys)
        }
        return sum
    }
}
