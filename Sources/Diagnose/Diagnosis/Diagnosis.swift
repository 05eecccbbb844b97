package import ClusterModel
package import Facts
package import RuleFormat
package import Rules
import UserText

/// The result of an examination: findings with their causes, the verdict, and what could not be evaluated.
package struct Diagnosis: Sendable {
    package let findings: [Finding]
    /// The findings as if there were no mutes, baseline, ignored rules or changed severities.
    ///
    /// Every decision about safety must use these.
    package let unfilteredFindings: [Finding]
    /// `unfilteredFindings` under each node that they name.
    package let findingsByNode: [NodeName: [Finding]]
    /// Those of `unfilteredFindings` that block some work, except the findings of overridden rules.
    package let blockers: [Finding]
    /// The findings of suspect rules that explain no other finding; they may still explain an application's error.
    package let suspects: [Finding]
    package let problems: [Problem]
    package let outcomes: [RuleOutcome]
    package let verdict: Verdict
    /// Whether clients are served now, after a failover and after a restart; empty unless running nodes were examined.
    package let answers: [QuestionAnswer]
    /// Whether everything could be examined.
    package let isComplete: Bool
    package let cluster: ClusterSummary
    package let collection: [CollectionFact]
    /// User data that was seen and not stored.
    package let leftOut: [LeftOutFact]
    /// The detected kind of each input file or text.
    package let inputs: [InputFact]
    /// Commands whose output would complete a diagnosis of pasted text.
    package let missingOutputs: [String]
    /// Whether the facts come from pasted replies or logs instead of live servers.
    package let isFromPastedText: Bool
    /// Notes for the reader on mutes that no longer apply and on the names of addresses.
    package let notes: [String]
    /// How nodes are displayed; the labels are already applied to the messages of findings, but not to advice.
    package let labels: NodeLabels

    /// Turns rule outcomes into findings, applies mutes, and links causes to consequences.
    ///
    /// - Parameter earlierLabels: those of a watch's previous scan.
    /// - Throws: A database error if the store can't be read. An invalid template only marks its rule as broken.
    package init(
        outcomes: [RuleOutcome],
        store: FactStore,
        policy: ReportPolicy = ReportPolicy(),
        earlierLabels: NodeLabels = NodeLabels()
    ) throws {
        var findings: [Finding] = []
        let isFiltered = outcomes.contains(where: policy.affects)
        let unfiltered =
            isFiltered ? try Diagnosis(outcomes: outcomes, store: store, earlierLabels: earlierLabels) : nil
        var outcomes = policy.reported(outcomes)
        let isPasted = try store.run()?.kind == "pasted"
        isFromPastedText = isPasted
        cluster = try ClusterSummary(store)
        let topology = cluster.topology
        let labels = try NodeLabels(store, earlier: earlierLabels)
        self.labels = labels
        let members = try store.read { db in
            let quoter = try EvidenceQuoter(db: db, labels: labels)
            let assumptions = try AssumptionCheck(db: db, isPredicted: quoter.isPredicted)
            let frames = try FrameTimes(of: Set(outcomes.flatMap(\.rows).flatMap(\.frames)), in: db)
            let context = Finding.Context(
                quoter: quoter,
                assumptions: assumptions,
                frames: frames,
                topology: topology,
                isPasted: isPasted
            )
            for index in outcomes.indices {
                outcomes[index] = assumptions.withoutRunningState(outcomes[index])
                let outcome = outcomes[index]
                do {
                    let own = try outcome.rows.map { try Finding(outcome.rule, row: $0, in: context) }
                    findings += own.sorted {
                        let leftNode = $0.nodes.first?.text ?? ""
                        let rightNode = $1.nodes.first?.text ?? ""
                        return leftNode < rightNode
                    }
                } catch {
                    // A template that can't be filled breaks only its own rule.
                    outcomes[index].status = .broken("\(outcome.rule.id): \(error)")
                }
            }
            return try ShardMembers(db)
        }
        // Worst first; rules come sorted by id, so the order is the same every time.
        findings = findings.enumerated()
            .sorted { ($1.element.severity, $0.offset) < ($0.element.severity, $1.offset) }
            .map(\.element)
        // Of two findings with the same key, keep the more severe.
        var seen: Set<String> = []
        findings = findings.filter { seen.insert($0.id).inserted }
        let mutes = policy.apply(to: &findings)
        Self.drop(
            Answers.redundant(in: findings, unfiltered: unfiltered?.findings),
            findings: &findings,
            outcomes: &outcomes
        )
        Self.drop(Unexplained.redundant(in: findings), findings: &findings, outcomes: &outcomes)
        Causes.link(&findings, rules: outcomes.map(\.rule), members: members)
        Causes.raiseSeverities(of: &findings)
        let rivals = Set(findings.filter(\.isUnexplained).flatMap(\.possibleCauseIDs))
        suspects = findings.filter { $0.rule.isSuspect && $0.consequenceIDs.isEmpty && !rivals.contains($0.id) }
        Self.drop(suspects, findings: &findings, outcomes: &outcomes)
        collection = try store.collection()
        let capture = UnreadableCapture(collection)
        for (index, outcome) in outcomes.enumerated() {
            guard case .clean = outcome.status else { continue }
            if isFromPastedText { outcomes[index].status = .notInText }
            if let reason = capture.reason(for: outcome.rule) { outcomes[index].status = .notEvaluated(reason) }
        }
        self.outcomes = outcomes
        var problems = Problem.group(findings.filter { !$0.isMuted }, impact: cluster.impact)
        try ClueFinder.addClues(to: &problems, from: store, labels: labels)
        self.problems = problems
        // All reports use one order: each cause with its consequences, then muted findings.
        self.findings = problems.flatMap { $0.findings + $0.consequences } + findings.filter(\.isMuted)
        unfilteredFindings = if let unfiltered { unfiltered.findings } else { self.findings }
        findingsByNode = unfilteredFindings.reduce(into: [:]) { byNode, finding in
            for node in finding.nodes { byNode[node, default: []].append(finding) }
        }
        answers = try unfiltered?.answers ?? Answers.all(in: store, findings: self.findings)
        blockers = unfilteredFindings.filter { finding in
            !finding.rule.blocks.isEmpty && !policy.overriddenRules.contains(finding.rule.id)
        }
        // A container without an address is known by its name already.
        let addressed = findings.flatMap(\.nodes).map(\.text).filter {
            $0.contains(":") && !$0.hasPrefix(labels[$0] + ":")
        }
        notes = try (mutes + store.names(of: Set(addressed))).map(\.printable)
        leftOut = try store.leftOut()
        let hasGaps = collection.contains { [.denied, .unreachable, .timedOut].contains($0.status) }
        let broken = outcomes.contains { if case .broken = $0.status { true } else { false } }
        inputs = try store.inputs()
        missingOutputs = try store.missingOutputs()
        // Skipped files don't make the scan incomplete if running nodes were examined.
        let isOffline = cluster.nodes == 0
        let isUnread = inputs.contains { $0.kind == "unknown" || isOffline && $0.skipped != nil }
        isComplete = !hasGaps && !broken && !isFromPastedText && !isUnread
        verdict = Verdict(worst: problems.map(\.severity).max(), complete: isComplete)
    }

    /// Removes findings, and the rows that they were made of.
    private static func drop(_ unwanted: [Finding], findings: inout [Finding], outcomes: inout [RuleOutcome]) {
        let ids = Set(unwanted.map(\.id))
        let rules = Set(unwanted.map(\.rule.id))
        findings.removeAll { ids.contains($0.id) }
        for index in findings.indices { findings[index].possibleCauseIDs.removeAll(where: ids.contains) }
        for (index, outcome) in outcomes.enumerated() where rules.contains(outcome.rule.id) {
            let left = outcome.rows.filter { !ids.contains(Fingerprint.of(outcome.rule, row: $0)) }
            outcomes[index].status = left.isEmpty ? .clean : .fired(left)
        }
    }

    /// The findings that neither a mute nor the baseline covers.
    package var unmutedFindings: [Finding] { findings.filter { !$0.isMuted } }

    /// The first finding in the chain of causes that leads to this finding, which may be the finding itself.
    package func rootCause(of finding: Finding) -> Finding {
        findings.first { $0.id == finding.causedBy }.map(rootCause) ?? finding
    }

    package var mutedCount: Int { findings.count(where: \.isMuted) }

    /// Number of problems of this severity, consequences not counted.
    package func count(_ severity: Severity) -> Int {
        problems.count { $0.severity == severity }
    }
}
