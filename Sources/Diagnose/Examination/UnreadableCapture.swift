import Facts
import RuleFormat
import Rules

/// Keeps rules from passing when the traffic that they need could not be decoded.
enum UnreadableCapture {
    /// Marks clean rules as not evaluated: all of them if nothing was readable, otherwise those on client traffic.
    static func qualify(_ outcomes: [RuleOutcome], in store: FactStore) throws -> [RuleOutcome] {
        guard try store.containsTraffic(),
            let gap = try store.collection().first(where: { $0.collector == .captureClients && $0.status != .ok }),
            let reason = gap.detail
        else { return outcomes }
        let tables = Set(FactCatalogue.collected.filter { $0.filledBy == [.captureClients] }.map(\.name))
        return outcomes.map { outcome in
            guard case .clean = outcome.status,
                gap.status == .unreachable
                    || outcome.rule.queries.contains(where: { !tables.isDisjoint(with: $0.tableUsage?.needed ?? []) })
            else { return outcome }
            var qualified = outcome
            qualified.status = .notEvaluated(reason)
            return qualified
        }
    }
}
