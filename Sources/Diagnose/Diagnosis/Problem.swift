package import RuleFormat

/// The root causes that one rule found, with all their consequences.
package struct Problem: Sendable {
    package let rule: Rule
    package let findings: [Finding]
    /// Everything that follows from these findings, direct or not.
    package let consequences: [Finding]

    package var severity: Severity { findings.map(\.severity).max() ?? rule.severity }

    /// The highest severity among the findings and their consequences.
    package var worst: Severity { max(severity, consequences.map(\.severity).max() ?? severity) }

    /// Orders by severity, including consequences; then by harm; then by earliest start, most
    /// consequences, and position in a capture.
    private var rank: (Severity, Severity, Int, Int64, Int, Int64) {
        let frame = findings.compactMap(\.frame).min() ?? 0
        let harms = [rule.harm] + consequences.map(\.rule.harm)
        let urgency = rule.harm == .loss ? 2 : harms.contains { $0 != .later } ? 1 : 0
        return (worst, severity, urgency, findings.map(\.sinceSeconds).max() ?? 0, consequences.count, -frame)
    }

    static func group(_ findings: [Finding]) -> [Problem] {
        let children = Dictionary(grouping: findings.filter { $0.causedBy != nil }) { $0.causedBy ?? "" }
        func descendants(_ id: String) -> [Finding] {
            (children[id] ?? []).flatMap { [$0] + descendants($0.id) }
        }
        var order: [String] = []
        var roots: [String: [Finding]] = [:]
        for finding in findings where finding.causedBy == nil {
            if roots[finding.rule.id] == nil { order.append(finding.rule.id) }
            roots[finding.rule.id, default: []].append(finding)
        }
        let problems = order.compactMap { id -> Problem? in
            guard let group = roots[id], let rule = group.first?.rule else { return nil }
            return Problem(rule: rule, findings: group, consequences: group.flatMap { descendants($0.id) })
        }
        return problems.enumerated()
            .sorted { $0.element.rank == $1.element.rank ? $0.offset < $1.offset : $0.element.rank > $1.element.rank }
            .map(\.element)
    }
}
