package import Facts
package import GRDB

/// Derives from all facts how far each party gets when contacting each node.
package enum ConnectionAttemptDerivation: Derivation {
    package static func derive(from db: Database) throws -> [ConnectionAttemptFact] {
        try ConnectionAttemptSource.all.flatMap { try $0.attempts(db) }
    }
}

/// The cause of each broken connection: the lowest layer that fails.
///
/// Reaching a layer implies passing those below it, so success or failure at one layer clears the lower layers. Only
/// `data` proves nothing by failing: silence may come from any layer.
package enum BrokenConnectionDerivation: Derivation {
    package static func derive(from db: Database) throws -> [BrokenConnectionFact] {
        let sql = """
            SELECT * FROM connection_attempt WHERE target IN (SELECT target FROM connection_attempt WHERE result <> 'ok')
            ORDER BY rowid
            """
        let attempts = try ConnectionAttemptSource(sql: sql).attempts(db)
        let firewalls = try Firewalls(db)
        return Dictionary(grouping: attempts, by: Relation.init).sorted { $0.key < $1.key }
            .compactMap { broken($0.value, firewalls: firewalls) }
    }

    private struct Relation: Hashable, Comparable {
        let purpose: String
        let origin: String
        let target: String

        init(_ attempt: ConnectionAttemptFact) {
            purpose = attempt.purpose.rawValue
            origin = attempt.origin
            target = attempt.target
        }

        static func < (left: Self, right: Self) -> Bool {
            (left.purpose, left.target, left.origin) < (right.purpose, right.target, right.origin)
        }
    }

    private static func broken(_ attempts: [ConnectionAttemptFact], firewalls: Firewalls) -> BrokenConnectionFact? {
        let failures = attempts.filter { $0.result != .ok }
        // A past failure may be over, but it can still explain a current one.
        guard failures.contains(where: \.isCurrent) else { return nil }
        let unrefuted = failures.filter { failure in !attempts.contains { $0.refutes(failure) } }
        guard unrefuted.contains(where: \.isCurrent),
            let cause = unrefuted.min(by: { ($0.layer, $0.vagueness, $0.age) < ($1.layer, $1.vagueness, $1.age) })
        else { return nil }
        let filter = firewalls.blockingRule(of: cause)
        return BrokenConnectionFact(
            origin: cause.origin,
            target: cause.target,
            purpose: cause.purpose,
            layer: cause.layer,
            result: cause.result,
            probed: cause.probed,
            sinceSeconds: unrefuted.compactMap(\.sinceSeconds).max(),
            count: cause.count,
            holds: attempts.filter { $0.result == .ok }.map(\.layer).max(),
            filterNode: filter?.node,
            filter: filter?.rule,
            source: cause.source,
            text: cause.text
        )
    }
}

extension ConnectionAttemptFact {
    /// A party that keeps retrying reports the failure at least once a minute.
    fileprivate var isCurrent: Bool { age <= 60 }

    /// Silence is the least specific result.
    fileprivate var vagueness: Int { [.silent, .down].contains(result) ? 1 : 0 }

    /// Undated observations count as the oldest.
    fileprivate var age: Int { ageSeconds ?? .max }

    /// Whether this observation is at least as recent as the failure, and proves that it is over or never happened.
    fileprivate func refutes(_ failure: ConnectionAttemptFact) -> Bool {
        guard age <= failure.age else { return false }
        // Connecting takes only small packets.
        if failure.result == .largeLost, layer == .packets { return false }
        // A probe on behalf of a node takes a different network path, so it is evidence for one layer only.
        if probed, origin != "rcdoctor" { return result == .ok && layer == failure.layer }
        return result == .ok ? layer >= failure.layer : layer > failure.layer && layer != .data
    }
}
