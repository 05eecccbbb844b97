package import ClusterModel
package import Deployment
package import Diagnosis
package import Facts
package import Localization
import Platform
import RuleFormat
package import Rules
import Samples

/// Everything that a report is made from.
///
/// Each format is a function of this value and does no I/O. Texts from servers are still raw here: each format escapes
/// them.
package struct Report: Sendable {
    package let diagnosis: Diagnosis
    package let source: ReportSource
    package let toolVersion: String
    /// What can be done, by the ID of the finding.
    package let fixes: [String: FixSummary]
    /// The one recommendation for running nodes; nil if they need no repair.
    package var nextStep: NextStep?
    /// Where the snapshot was saved, if it was.
    package var snapshot: String?
    /// The facts, for the formats with diagrams.
    package var facts: FactStore?
    /// The servers of the model, if it is at hand; otherwise the node table reads them from `facts`.
    package var servers: [Server]?
    /// The traffic summary, if captures were examined.
    package var capture: CaptureOverview?
    /// Shell-quoted arguments that make `rcdoctor fix` examine the same targets.
    package var repairTargets: [String] = []
    /// How the commands in the report reach the servers.
    package var connection = ConnectionArguments()
    /// Remote hosts were examined, and a repair may need access to them.
    package var hasHosts = false
    /// Recent problems from the watch history that the nodes no longer show, or show without a time.
    package var recentProblems: [PastProblem] = []
    /// Whether to suggest `rcdoctor why`, because a clean scan does not prove that applications work.
    package var mentionsWhy = false
    /// Whether the report ends the output of a repair, and so needs no overview of the deployment.
    package var followsRepair = false
    /// The language of the human-readable formats.
    package var language = Language.english

    /// How nodes are shown in the formats that people read.
    package var labels: NodeLabels { diagnosis.labels }

    /// The node table; nil without facts, or with a warning if they can't be read.
    package func nodeTable() -> NodeTable? {
        if let servers { return NodeTable(nodes: servers, labels: labels) }
        guard let facts else { return nil }
        return withWarningOnFailure("the nodes can't be listed") { try NodeTable(facts, labels: labels) }
    }

    /// The command that plans a repair of these targets, wherever it is run.
    var repairCommand: String { connection.command("fix", arguments: repairTargets) }

    /// Whether there are no problems other than advisories about the server version.
    var isQuiet: Bool { diagnosis.problems.allSatisfy(\.isAdvisory) }

    /// Whether only captures were examined.
    var isCapture: Bool {
        capture != nil && diagnosis.cluster.nodes == 0 && !diagnosis.isFromPastedText
            && !diagnosis.collection.contains { $0.collector == .configFile && $0.status != .notAsked }
    }

    /// Whether only captures were examined, and none of the rules reads traffic.
    var isUnevaluatedCapture: Bool {
        isCapture && !diagnosis.outcomes.contains { $0.rule.queries.contains(where: \.readsTraffic) }
    }

    /// One line for each reason why rules were not evaluated, with the rule or the number of rules.
    func unevaluatedRules(in language: Language) -> [String] {
        let skipped = diagnosis.outcomes.compactMap { outcome -> (rule: String, reason: String)? in
            if case .notEvaluated(let reason) = outcome.status { (outcome.rule.id, reason) } else { nil }
        }
        return skipped.grouped { $0.reason }.map { group in
            "\(group.count == 1 ? group[0].rule : language.rules(group.count)): \(group[0].reason)"
        }
    }

    package init(
        diagnosis: Diagnosis,
        source: ReportSource,
        toolVersion: String,
        fixes: [String: FixSummary],
        snapshot: String? = nil,
        facts: FactStore? = nil,
        capture: CaptureOverview? = nil
    ) {
        self.diagnosis = diagnosis
        self.source = source
        self.toolVersion = toolVersion
        self.fixes = fixes
        self.snapshot = snapshot
        self.facts = facts
        self.capture = capture
    }
}

/// A problem from before this scan, with the time of its last occurrence.
package struct PastProblem: Sendable {
    /// The rule that found it, or the counter that grew.
    package let subject: String
    package let node: String?
    package let count: Int
    /// RFC 3339, UTC.
    package let last: String
    /// The event as a sentence.
    package let text: String

    package init(subject: String, node: String?, count: Int, last: String, text: String) {
        self.subject = subject
        self.node = node
        self.count = count
        self.last = last
        self.text = text
    }
}

/// What was examined.
package struct ReportSource: Sendable {
    package let kind: String
    package let targets: [String]
    /// RFC 3339, UTC.
    package let started: String
    /// The duration of the examination.
    package let seconds: Double

    package init(kind: String, targets: [String], started: String, seconds: Double) {
        self.kind = kind
        self.targets = targets
        self.started = started
        self.seconds = seconds
    }

    /// ``started`` as people read it, such as `2026-12-17 11:02:33 UTC`.
    var startTime: String { SnapshotMetadata.readableTime(started) }
}
