import Facts
import RuleFormat

/// Keeps rules from passing when the traffic that they need is encrypted, truncated or otherwise unreadable.
struct UnreadableCapture {
    private let gaps: [CollectionFact]

    init(_ collection: [CollectionFact]) {
        gaps = collection.filter {
            $0.collector == .captureClients && $0.status != .ok
                || [.captureBus, .captureReplication].contains($0.collector) && $0.status == .unreachable
        }
    }

    /// Why the capture can't show that the rule is clean; nil if it can.
    func reason(for rule: Rule) -> String? {
        gaps.first { gap in
            let isUnreadable = gap.status == .unreachable
            let tables = rule.queries.map { $0.tableUsage ?? TableUsage($0) }.flatMap {
                isUnreadable ? $0.tables : $0.needed
            }
            let collectors = tables.flatMap { FactCatalogue.table(named: $0)?.filledBy ?? [] }
            // The facts on TCP connections also describe their payload.
            return collectors.contains(gap.collector) || isUnreadable && collectors.contains(.capture)
        }?.detail
    }
}
