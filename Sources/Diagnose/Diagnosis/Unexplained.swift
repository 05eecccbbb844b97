import Facts
import RuleFormat
import Rules

/// Anomalies that no finding covers, listed last in a report so that nothing unusual goes unmentioned.
enum Unexplained {
    /// The anomalies that another finding quotes, and those on nodes with worse problems.
    static func known(in findings: [Finding]) -> [Finding] {
        guard findings.contains(where: \.rule.isFallback) else { return [] }
        let others = findings.filter { !$0.rule.isFallback && !$0.rule.isSuspect }
        let unhealthy = Set(others.filter { $0.severity >= .error }.flatMap(\.nodes))
        let quoted = others.filter { $0.severity > .notice }.flatMap(\.evidence).map(\.text)
        func isKnown(_ row: ResultRow) -> Bool {
            guard let node = row["node"]?.text, let name = row["name"]?.text else { return true }
            // A finding about many nodes quotes one of them.
            return unhealthy.contains(node) || quoted.contains { $0.contains(name) }
        }
        // An outage that no rule explains is reported as such; any other error is the better account of it.
        let hasError = others.contains { $0.severity >= .error }
        return findings.filter { $0.rule.isFallback && ($0.severity >= .error ? hasError : isKnown($0.row)) }
    }
}
