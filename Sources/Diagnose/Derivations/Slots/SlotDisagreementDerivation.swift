import ClusterModel
import Deployment
import Facts

/// Nodes whose slot map differs from what the owners claim.
///
/// Works on the differences alone: a cluster in which all maps agree costs one pass over its node views. Slots that two
/// masters claim, or none, are other facts (slot_conflict, slot_disowned) and left out here.
enum SlotDisagreementDerivation {
    static func derive(from views: Views, claims: SlotClaims) -> [SlotDisagreementFact] {
        lazy var given = assignedSlots(in: views)
        var found: [Difference: SlotSet] = [:]
        for (id, consensus) in views.consensus {
            if let own = views.own[id], own.slots != consensus.slots {
                let slots = SlotText.set(consensus.slots).subtracting(SlotText.set(own.slots)).subtracting(
                    claims.contested
                )
                record(
                    slots,
                    seen: consensus,
                    by: agreeingObservers(consensus, views: views),
                    claims: claims,
                    into: &found
                )
            }
            for (observer, nodeView) in views.disagreements[id] ?? [] where nodeView.slots != consensus.slots {
                let slots = SlotText.set(nodeView.slots)
                record(slots, seen: nodeView, by: [observer], claims: claims, into: &found)
                guard let owner = views.own[id] ?? views.consensus[id] else { continue }
                // Slots that the observer assigns neither to their owner nor to anyone else.
                let missing = SlotText.set(owner.slots).subtracting(slots).subtracting(claims.contested)
                    .subtracting(given[observer] ?? SlotSet())
                if !missing.isEmpty {
                    found[Difference(observer, seen: nil, owner: owner), default: SlotSet()].formUnion(missing)
                }
            }
        }
        return found.sorted { ($0.key.observer, $0.key.owner) < ($1.key.observer, $1.key.owner) }.map { key, slots in
            SlotDisagreementFact(
                observer: key.observer,
                slots: slots.description,
                slotCount: slots.count,
                seenOwner: key.seen,
                owner: key.owner,
                seenEpoch: key.seenEpoch,
                ownerEpoch: key.ownerEpoch
            )
        }
    }

    private struct Difference: Hashable {
        let observer: NodeName
        let seen: NodeName?
        let seenEpoch: Int?
        let owner: NodeName
        let ownerEpoch: Int

        init(_ observer: NodeName, seen: Views.NodeView?, owner: Views.NodeView) {
            self.observer = observer
            self.seen = seen?.subject
            seenEpoch = seen?.epoch
            self.owner = owner.subject
            ownerEpoch = owner.epoch
        }
    }

    /// Records the slots that are claimed by a node other than the observed owner.
    private static func record(
        _ slots: SlotSet,
        seen: Views.NodeView,
        by observers: [NodeName],
        claims: SlotClaims,
        into found: inout [Difference: SlotSet]
    ) {
        let disputed = slots.subtracting(claims.contested)
        guard !disputed.isEmpty else { return }
        for (claim, shared) in claims.owners(of: disputed) where claim.id != seen.id {
            let owner = Views.NodeView(claim)
            for observer in observers where observer != claim.node {
                found[Difference(observer, seen: seen, owner: owner), default: SlotSet()].formUnion(shared)
            }
        }
    }

    /// Observers that assign exactly these slots to this master, even if their views differ otherwise.
    private static func agreeingObservers(_ said: Views.NodeView, views: Views) -> [NodeName] {
        let sameSlots = (views.disagreements[said.id] ?? []).filter { $0.nodeView.slots == said.slots }.map(\.observer)
        return views.agreeingObservers(about: said.id) + sameSlots
    }

    /// For each observer all slots that it assigns against the consensus, or claims itself.
    private static func assignedSlots(in views: Views) -> [NodeName: SlotSet] {
        var given: [NodeName: SlotSet] = [:]
        for (observer, nodeView) in views.disagreements.values.joined() where !nodeView.slots.isEmpty {
            given[observer, default: SlotSet()].formUnion(SlotText.set(nodeView.slots))
        }
        for nodeView in views.own.values where !nodeView.slots.isEmpty {
            given[nodeView.subject, default: SlotSet()].formUnion(SlotText.set(nodeView.slots))
        }
        return given
    }
}

extension Views.NodeView {
    fileprivate init(_ claim: SlotClaims.Claim) {
        number = 0
        id = claim.id
        subject = claim.node
        role = .master
        health = "ok"
        connected = true
        epoch = claim.epoch
        slots = ""
        observers = 0
    }
}
