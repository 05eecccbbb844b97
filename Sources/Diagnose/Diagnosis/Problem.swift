package import Deployment
import Derivations
import Facts
package import RuleFormat

/// The root causes that one rule found, with all their consequences.
package struct Problem: Sendable {
    package let rule: Rule
    package let findings: [Finding]
    /// Everything that follows from these findings, direct or not.
    package let consequences: [Finding]
    /// The facts that may explain the problem, the most telling first; empty unless its cause is unknown.
    package var clues: [Clue] = []

    /// Whether the findings are only symptoms, so that the root cause is unknown.
    package var isUnexplained: Bool { findings.allSatisfy(\.isUnexplained) }

    /// The highest severity among the findings and their consequences.
    package var severity: Severity { (findings + consequences).map(\.severity).max() ?? rule.severity }

    /// Whether its causes have ended, and no failure that followed from them has outlasted them.
    package var isOver: Bool {
        guard findings.allSatisfy(\.isOver) else { return false }
        let end = findings.compactMap(\.period).min { $0.last < $1.last }
        return consequences.allSatisfy { consequence in
            guard !consequence.isOver, consequence.ownSeverity >= .error else { return true }
            return consequence.period.map { end?.endsBefore($0.last) == false } ?? false
        }
    }

    package var isAdvisory: Bool { findings.allSatisfy(\.isAdvisory) && consequences.isEmpty }

    /// How a problem bears on clients and their data, in ascending order.
    private enum Urgency: Comparable {
        case advisory, risk, noFailover, incident, failedWrites, failedReads, dataLoss
    }

    private func urgency(given impaired: [ClientImpact.Shard]) -> Urgency {
        if rule.harm == .loss { return .dataLoss }
        let failing = impaired.filter { $0.service.reason != nil }
        let outages = (findings + consequences).flatMap { $0.outages(among: failing) }
        if outages.contains(where: { $0.service.isReadable == false }) { return .failedReads }
        if !outages.isEmpty { return .failedWrites }
        if isAdvisory { return .advisory }
        if ([rule] + consequences.map(\.rule)).contains(where: { $0.harm != .later }) { return .incident }
        let concernsFailover = (rule.breaks + rule.symptomOf).contains {
            ["failover", "sentinel_failover"].contains($0)
        }
        return concernsFailover && impaired.contains(where: \.lacksFailover) ? .noFailover : .risk
    }

    /// Orders by severity and urgency; then by the severity of the cause itself, earliest start, most consequences,
    /// and position in a capture.
    private func rank(given impaired: [ClientImpact.Shard]) -> (Severity, Urgency, Severity, Int64, Int, Int64) {
        let frame = findings.compactMap(\.frame).min() ?? 0
        let ownSeverity = findings.map(\.ownSeverity).max() ?? severity
        let age = findings.map(\.sinceSeconds).max() ?? 0
        return (severity, urgency(given: impaired), ownSeverity, age, consequences.count, -frame)
    }

    static func group(_ findings: [Finding], impact: ClientImpact) -> [Problem] {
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
            let group = roots[id, default: []].sorted { $0.severity > $1.severity }
            guard let rule = group.first?.rule else { return nil }
            return Problem(rule: rule, findings: group, consequences: group.flatMap { descendants($0.id) })
        }
        let impaired = impact.shards.filter { $0.service.reason != nil || $0.lacksFailover }
        let ranks = problems.map { $0.rank(given: impaired) }
        // An error that is over ranks below all that are still failing, but above a warning.
        let tiers = problems.map { (min($0.severity, .error), $0.isOver ? 0 : 1) }
        return problems.indices.sorted { left, right in
            if tiers[left] != tiers[right] { return tiers[left] > tiers[right] }
            return ranks[left] == ranks[right] ? left < right : ranks[left] > ranks[right]
        }.map { problems[$0] }
    }
}

extension Finding {
    /// Those of the failing shards for which this finding reports that they don't serve their clients.
    package func outages(among shards: [ClientImpact.Shard]) -> [ClientImpact.Shard] {
        switch clientEffect {
        case .clusterDown, .slotsDown:
            shards.filter { $0.service.reason == .clusterDown || $0.service.isReadable == false }
        case .writesFail, .connectionsFail, .wrongAddress, .requestsHang, .requestsFail:
            // A master reports CLUSTERDOWN because of other nodes.
            shards.filter { $0.master.map(nodes.contains) == true && $0.service.reason != .clusterDown }
        case .authenticationFails, .keysMissing, .disconnected, .slow, .unproved:
            []
        }
    }
}
