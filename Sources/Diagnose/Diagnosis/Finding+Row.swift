import ClusterModel
import Facts
import RuleFormat
import Rules

extension Finding {
    /// What all findings of one diagnosis share.
    struct Context {
        let quoter: EvidenceQuoter
        let assumptions: AssumptionCheck
        let frames: FrameTimes
        let topology: Topology
        let isPasted: Bool
    }

    /// Words a row of a rule's query, and limits its severity to what its evidence can bear.
    init(_ whole: Rule, row: ResultRow, in context: Context) throws {
        let (quoter, assumptions, topology) = (context.quoter, context.assumptions, context.topology)
        let rule = whole.applying(row)
        var nodes: [String] = []
        for subject in rule.subjects where subject.kind != .slots {
            if let node = row[subject.column]?.text, !nodes.contains(node) { nodes.append(node) }
        }
        let labels = quoter.labels
        let worded = row.replacingCodes(using: rule, labels: labels)
        func filled(_ text: String) throws -> String {
            try Template(text).filled(with: worded, in: rule.language, labels: labels).withReadableServerNames
        }
        let impact = try Template(rule.impact, inCluster: topology == .cluster)
            .filled(with: worded, in: rule.language, labels: labels)
        let severity = (rule.hasFixedSeverity ? nil : row["severity"]?.text.flatMap(Severity.init)) ?? rule.severity
        let assumption = assumptions.clause(for: rule, row: row)
        let isAssumed = assumption != nil
        let quoted = labels.isEmpty ? worded : row.replacingCodes(using: rule)
        let applicable = rule.evidence.filter { topology == .cluster || !$0.needsCluster }
        var evidence = try quoter.quote(applicable, of: rule, for: quoted)
        // Evidence that does not come from a file would only restate the assumption.
        let isModelled = isAssumed && row["assumption"]?.text == nil
        if isModelled { evidence.removeAll { !$0.englishSource.contains("/") } }
        if isModelled || quoter.isPredicted && evidence.isEmpty {
            evidence += try quoter.roles(of: nodes)
        }
        // A log or a capture is read to learn what went wrong, but in a scan of running nodes only the present counts.
        let limitIfOver: Severity = context.isPasted || !row.frames.isEmpty ? .error : .warning
        let limit = isAssumed || rule.basis == .inference ? .warning : row.isOver ? limitIfOver : .critical
        // A message that consists only of placeholders is blank if their values are empty.
        let message = try filled(rule.message)
        self.init(
            id: Fingerprint.of(rule, row: row),
            sharedRule: SharedRule(rule),
            ownSeverity: rule.hasFixedSeverity ? severity : min(severity, limit),
            isLowered: severity < whole.applying(row.queryName).severity,
            isAssumed: isAssumed,
            observation: (assumption ?? "") + (message.allSatisfy(\.isWhitespace) ? rule.title : message),
            cause: try rule.cause.map(filled).flatMap { $0.isEmpty ? nil : $0 },
            restsOn: try rule.restsOn.map(filled),
            period: Period(row, frames: context.frames),
            ending: row.ending(frames: context.frames, in: rule.language),
            impact: impact,
            nodes: nodes.map(NodeName.init),
            row: row,
            evidence: evidence.withoutDuplicates,
            subjects: Subjects(rule, row: row)
        )
    }
}
