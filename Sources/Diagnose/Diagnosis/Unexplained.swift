import ClusterModel
import Facts
import RuleFormat
import Rules

/// Anomalies that no finding covers, listed last in a report so that nothing unusual goes unmentioned.
enum Unexplained {
    /// The anomalies that another finding quotes, and those on nodes with worse problems.
    static func redundant(in findings: [Finding]) -> [Finding] {
        guard findings.contains(where: \.rule.isFallback) else { return [] }
        let others = findings.filter { !$0.rule.isFallback && !$0.rule.isSuspect }
        let unhealthy = Set(others.filter { $0.severity >= .error }.flatMap(\.nodes))
        let quoted = others.filter { $0.severity > .notice }.flatMap(\.evidence).map(\.englishText)
        let evidence = others.flatMap(\.evidence).map(\.englishText)
        func isQuoted(_ row: ResultRow) -> Bool {
            row["text"]?.text.map { text in evidence.contains { $0.contains(text) } } ?? false
        }
        // One failure takes several lines of a log, and a finding quotes one of them.
        let quotedWarnings = findings.filter { $0.rule.isFallback && $0.row["topic"]?.text != nil && isQuoted($0.row) }
        func isOneFailure(_ one: ResultRow, and other: ResultRow) -> Bool {
            one["node"] == other["node"] && one["topic"] == other["topic"]
                && abs(Double(one["age"]?.integer ?? 0) - Double(other["age"]?.integer ?? 0)) <= 2
        }
        func isKnown(_ row: ResultRow) -> Bool {
            if row["topic"] != nil {
                return isQuoted(row) || quotedWarnings.contains { isOneFailure($0.row, and: row) }
                    || row["examined"]?.nodeName.map(unhealthy.contains) == true
            }
            guard let node = row["node"]?.text, let name = row["name"]?.text else { return true }
            // A finding about many nodes quotes one of them.
            return unhealthy.contains(NodeName(node)) || quoted.contains { $0.contains(name) }
        }
        // Report an unexplained outage only if no other error describes it better.
        let hasError = others.contains { finding in
            if finding.severity >= .error, !finding.isMuted { return true }
            // An operator who has muted or downgraded a finding accepts only the outage that this finding describes.
            let affectsClients = finding.rule.clientEffect != .unproved || finding.row["client_effect"]?.text != nil
            return (finding.severity >= .error || finding.rule.hasFixedSeverity)
                && (affectsClients || finding.rule.breaks.contains("service"))
        }
        return findings.filter { $0.rule.isFallback && ($0.severity >= .error ? hasError : isKnown($0.row)) }
    }
}
