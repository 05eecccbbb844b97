import Facts
import RuleFormat
import Rules

/// Anomalies that no finding covers, listed last in a report so that nothing unusual goes unmentioned.
enum Unexplained {
    static let rule = "operations/unexplained"

    /// Leaves out what another finding quotes, and anomalies on nodes with worse problems.
    static func leaveOutKnown(_ findings: inout [Finding], _ outcomes: inout [RuleOutcome]) {
        guard findings.contains(where: { $0.rule.id == rule }) else { return }
        let others = findings.filter { $0.rule.id != rule }
        let troubled = Set(others.filter { $0.severity >= .error }.flatMap(\.nodes))
        let quoted = others.filter { $0.severity > .notice }.flatMap(\.evidence).map(\.text)
        func isKnown(_ row: ResultRow) -> Bool {
            guard let node = row["node"]?.text, let name = row["name"]?.text else { return true }
            // A finding about many nodes quotes one of them.
            return troubled.contains(node) || quoted.contains { $0.contains(name) }
        }
        findings.removeAll { $0.rule.id == rule && isKnown($0.row) }
        for index in outcomes.indices where outcomes[index].rule.id == rule {
            let left = outcomes[index].rows.filter { !isKnown($0) }
            outcomes[index].status = left.isEmpty ? .clean : .fired(left)
        }
    }
}
