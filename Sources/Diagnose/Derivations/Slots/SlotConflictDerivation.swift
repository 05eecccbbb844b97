import ClusterModel
import Deployment
import Facts
import GRDB

/// Slots that two masters claim for themselves, the loser by config epoch first.
enum SlotConflictDerivation {
    static func derive(from db: Database, views: Views, claims: SlotClaims) throws -> [SlotConflictFact] {
        guard !claims.contested.isEmpty else { return [] }
        let keys = try SlotKeyCounts(db)
        let parties = claims.owners(of: claims.contested).filter { views.own[$0.claim.id] != nil }
        let removed = Set(
            try db.strings(
                """
                SELECT subject_id FROM unaware GROUP BY subject_id
                HAVING count(*) > 1 AND count(*) * 2 > (SELECT count(*) FROM node WHERE state = 'answered')
                """
            )
        )
        var conflicts: [SlotConflictFact] = []
        for (index, party) in parties.enumerated() {
            for other in parties[..<index] {
                let slots = party.slots.intersection(other.slots)
                guard !slots.isEmpty else { continue }
                // With equal epochs the smaller ID loses, as in the servers' own rule for collisions.
                // A node that the others have removed loses regardless of its epoch.
                let isLower =
                    removed.contains(party.claim.id) != removed.contains(other.claim.id)
                    ? removed.contains(party.claim.id)
                    : (party.claim.epoch, party.claim.id) < (other.claim.epoch, other.claim.id)
                let (loser, winner) = isLower ? (party.claim, other.claim) : (other.claim, party.claim)
                conflicts.append(
                    SlotConflictFact(
                        node: loser.node,
                        other: winner.node,
                        slots: slots.description,
                        slotCount: slots.count,
                        epoch: loser.epoch,
                        otherEpoch: winner.epoch,
                        keys: keys.keys(of: slots, at: loser.node),
                        otherKeys: keys.keys(of: slots, at: winner.node)
                    )
                )
            }
        }
        return conflicts
    }
}
