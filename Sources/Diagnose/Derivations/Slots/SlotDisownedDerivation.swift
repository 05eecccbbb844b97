import ClusterModel
import Deployment
import Facts
import GRDB

/// Slots that the others assign to a master which does not claim them, and that nobody else claims.
enum SlotDisownedDerivation {
    static func derive(from db: Database, views: Views, claims: SlotClaims) throws -> [SlotDisownedFact] {
        let keys = try SlotKeyCounts(db)
        return views.own.keys.sorted().compactMap { id in
            guard let own = views.own[id], own.role == .master, let consensus = views.consensus[id],
                consensus.slots != own.slots
            else { return nil }
            let slots = SlotText.set(consensus.slots).subtracting(claims.claimed)
            guard !slots.isEmpty else { return nil }
            let disagreeing = (views.disagreements[id] ?? [])
                .filter { !SlotText.set($0.nodeView.slots).intersection(slots).isEmpty }
            return SlotDisownedFact(
                node: own.subject,
                slots: slots.description,
                slotCount: slots.count,
                observers: consensus.observers.plus(disagreeing.count),
                keys: keys.keys(of: slots, at: own.subject)
            )
        }
    }
}
