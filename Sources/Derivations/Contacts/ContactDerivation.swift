package import Facts
package import GRDB

/// Derives from all facts how far each party gets when contacting each node.
package enum ContactDerivation: Derivation {
    package static func derive(from db: Database) throws -> [ContactFact] {
        try ContactSource.all.flatMap { try $0.contacts(db) }
    }
}

/// The cause of each broken contact: the lowest rung that fails.
///
/// Reaching a rung implies passing those below it, so they are cleared if it works or fails for its own reason. Only
/// `data` proves nothing by failing: silence may come from any rung.
package enum BrokenContactDerivation: Derivation {
    package static func derive(from db: Database) throws -> [BrokenContactFact] {
        let contacts = try ContactSource(sql: "SELECT * FROM contact").contacts(db)
        let firewalls = try Firewalls(db)
        return Dictionary(grouping: contacts, by: Relation.init).sorted { $0.key < $1.key }
            .compactMap { broken($0.value, firewalls) }
    }

    private struct Relation: Hashable, Comparable {
        let purpose: String
        let origin: String
        let target: String

        init(_ contact: ContactFact) {
            purpose = contact.purpose.rawValue
            origin = contact.origin
            target = contact.target
        }

        static func < (left: Self, right: Self) -> Bool {
            (left.purpose, left.target, left.origin) < (right.purpose, right.target, right.origin)
        }
    }

    private static func broken(_ words: [ContactFact], _ firewalls: Firewalls) -> BrokenContactFact? {
        let failures = words.filter { $0.result != .ok }
        // A past failure may be over, but it can still explain a current one.
        guard failures.contains(where: \.isNow) else { return nil }
        let standing = failures.filter { failure in !words.contains { $0.acquits(failure) } }
        guard standing.contains(where: \.isNow),
            let cause = standing.min(by: { ($0.rung, $0.vagueness, $0.age) < ($1.rung, $1.vagueness, $1.age) })
        else { return nil }
        let filter = firewalls.filter(of: cause)
        return BrokenContactFact(
            origin: cause.origin,
            target: cause.target,
            purpose: cause.purpose,
            rung: cause.rung,
            result: cause.result,
            trial: cause.trial,
            sinceSeconds: standing.compactMap(\.sinceSeconds).max(),
            count: cause.count,
            holds: words.filter { $0.result == .ok }.map(\.rung).max(),
            filterNode: filter?.node,
            filter: filter?.rule,
            source: cause.source,
            text: cause.text
        )
    }
}

extension ContactFact {
    /// A party that keeps retrying reports the failure at least once a minute.
    fileprivate var isNow: Bool { age <= 60 }

    /// Silence is the least specific result.
    fileprivate var vagueness: Int { [.silent, .down].contains(result) ? 1 : 0 }

    /// Undated observations count as the oldest.
    fileprivate var age: Int { ageSeconds ?? .max }

    /// Whether this equally recent observation proves that the failure is over or never happened.
    fileprivate func acquits(_ failure: ContactFact) -> Bool {
        guard age <= failure.age else { return false }
        // Connecting takes only small packets.
        if failure.result == .largeLost, rung == .packets { return false }
        // A probe on another's behalf takes a different network path, so it is evidence for its own rung only.
        if trial, origin != "rcdoctor" { return result == .ok && rung == failure.rung }
        return result == .ok ? rung >= failure.rung : rung > failure.rung && rung != .data
    }
}
