import ClusterModel
import Diagnosis
import Facts
import Nodes
import RuleFormat
import Rules

/// Filters out transient findings: a rule with `confirm` reports only what two scans have both found.
enum Confirmation {
    /// The findings that require collecting the facts again.
    ///
    /// Consequences of a confirmed finding need no recheck, so typical faults are reported at once.
    static func unconfirmed(in diagnosis: Diagnosis) -> [Finding] {
        let findings = Dictionary(diagnosis.findings.map { ($0.id, $0) }) { first, _ in first }
        func isUnconfirmed(_ finding: Finding) -> Bool {
            guard finding.rule.confirmMilliseconds != nil else { return false }
            return finding.causedBy.flatMap { findings[$0] }.map(isUnconfirmed) ?? true
        }
        let ignoredBlockers = diagnosis.blockers.filter { findings[$0.id] == nil }
        return (diagnosis.findings + ignoredBlockers).filter(isUnconfirmed)
    }

    /// Returns the members of a large cluster that suffice to recheck `findings`, or nil if all should be queried.
    ///
    /// The subset consists of the shards that the findings name, plus a few others to represent the majority's view.
    static func subset(of sample: LiveSample, showing findings: [Finding]) -> Set<Endpoint>? {
        func shard(of node: NodeSample) -> NodeID? { node.nodes?.myself.map { $0.masterID ?? $0.id } }
        let names = Set(findings.flatMap(\.nodes))
        let named = sample.nodes.filter { names.contains($0.name) }
        // The shard of a node that did not respond comes from another node's view.
        let silent = Set(named.filter { $0.nodes == nil }.map(\.endpoint))
        let lines = sample.nodes.lazy.compactMap(\.nodes).first?.nodes ?? []
        let shards = Set(
            (named + sample.nodes.prefix(extraNodeCount)).compactMap(shard)
                + lines.filter { $0.endpoint.map(silent.contains) == true }.map { $0.masterID ?? $0.id }
        )
        let members = sample.nodes.filter { $0.nodes == nil || shard(of: $0).map(shards.contains) == true }
        // A larger subset saves too little: if a finding has disappeared, a full scan is needed as well.
        return members.count * 4 <= sample.nodes.count
            ? Set(members.flatMap { [$0.endpoint, $0.requestedEndpoint] }) : nil
    }

    private static let extraNodeCount = 16

    /// Returns the fact that records an interrupted recheck.
    static func interruptionFact(for unconfirmed: [Rule]) -> CollectionFact {
        let ids = Set(unconfirmed.map(\.id)).sorted().joined(separator: ", ")
        return CollectionFact(
            node: NodeName("second scan"),
            collector: .connect,
            status: .timedOut,
            detail: "the second check was interrupted. Unconfirmed findings may be transient and are omitted: \(ids)"
        )
    }

    static func findingIDs(in outcomes: [RuleOutcome]) -> Set<String> {
        Set(outcomes.flatMap { outcome in outcome.rows.map { Fingerprint.of(outcome.rule, row: $0) } })
    }

    /// Drops the findings that require a recheck and are missing from `earlier`.
    static func keep(_ outcomes: [RuleOutcome], seenIn earlier: [RuleOutcome]) -> [RuleOutcome] {
        let ids = findingIDs(in: earlier)
        return keep(outcomes) { ids.contains(Fingerprint.of($0, row: $1)) }
    }

    /// Drops transient rows of rules that require a recheck; other rules keep theirs.
    static func keep(_ outcomes: [RuleOutcome], where isLasting: (Rule, ResultRow) -> Bool) -> [RuleOutcome] {
        outcomes.map { outcome in
            guard case .fired(let rows) = outcome.status else { return outcome }
            let lasting = rows.filter {
                outcome.rule.applying($0).confirmMilliseconds == nil || isLasting(outcome.rule, $0)
            }
            var kept = outcome
            kept.status = lasting.isEmpty ? .clean : .fired(lasting)
            return kept
        }
    }
}
