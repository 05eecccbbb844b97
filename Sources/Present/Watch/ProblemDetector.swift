import ClusterModel
import Diagnosis
import Examination
import Facts
import Foundation
import History
import Localization
import Nodes
import Reports
import RuleFormat
import Rules
import Samples

/// Describes the findings of one scan for the ``ProblemTracker``.
struct ProblemDetector {
    let respondingNodes: Set<String>
    private let queriedNodes: Set<String>
    private let blindness: Blindness
    private let unevaluatedRuleIDs: Set<String>
    private let report: Report
    private let earlierScans: WatchState

    init(_ report: Report, sample: LiveSample, earlierScans: WatchState) {
        self.report = report
        self.earlierScans = earlierScans
        queriedNodes = Set(sample.nodes.map(\.name.text))
        blindness = Blindness(of: sample)
        respondingNodes = Set(sample.nodes.filter { $0.state == .answered }.map(\.name.text))
        let unevaluated = report.diagnosis.outcomes.filter { outcome in
            switch outcome.status {
            case .fired, .clean: false
            case .notEvaluated, .broken: true
            }
        }
        unevaluatedRuleIDs = Set(unevaluated.map(\.rule.id))
    }

    /// One detection for each root cause and each consequence.
    func detections(at time: Date) -> [ProblemTracker.Detection] {
        var detections: [ProblemTracker.Detection] = []
        for problem in report.diagnosis.problems {
            for finding in problem.findings + problem.consequences {
                let episode = episode(for: finding, at: time)
                let isRootCause = finding.causedBy == nil
                let wasSeenByEarlierScan = episode.opened < time
                let detection = ProblemTracker.Detection(
                    episode,
                    hasAnswer: hasAnswer(about: finding),
                    consequences: isRootCause ? problem.consequences.count : 0,
                    isCertain: wasSeenByEarlierScan,
                    isRaised: finding.severity > finding.ownSeverity
                )
                detections.append(detection)
            }
        }
        return detections
    }

    /// What it means that this scan did not find a problem.
    ///
    /// - Parameter hadAnswer: whether the node of the problem responded when the problem was last found.
    func absence(of episode: Episode, hadAnswer: Bool) -> ProblemTracker.Absence {
        if episode.isAboutWatch { return .conclusive }
        let node = episode.nodes.first
        let isOutOfSight = respondingNodes.isEmpty || blindness.nodes.contains { $0.name.text == node }
        if blindness.isTotal || hadAnswer && isOutOfSight { return .unobserved }
        if unevaluatedRuleIDs.contains(episode.rule) { return .inconclusive }
        guard hadAnswer, let node else { return .conclusive }
        let hasStoppedResponding = queriedNodes.contains(node) && !respondingNodes.contains(node)
        return hasStoppedResponding ? .inconclusive : .conclusive
    }

    /// Whether the first node of the finding responded; true if the finding names no node.
    private func hasAnswer(about finding: Finding) -> Bool {
        guard let node = finding.nodes.first else { return true }
        return respondingNodes.contains(node.text)
    }

    private func episode(for finding: Finding, at time: Date) -> Episode {
        let firstSeen = earlierScans.startDate(of: finding.id) ?? time
        // The cause may be a finding that is not confirmed yet.
        let cause = finding.causedBy ?? earlierScans.cause(of: finding.id)
        return Episode(
            finding: finding.id,
            rule: finding.rule.id,
            severity: finding.severity,
            title: finding.rule.title,
            message: finding.message,
            impact: finding.impact,
            nodes: finding.nodes.map(\.text),
            pod: finding.nodes.first.flatMap { node in report.diagnosis.labels.pod(of: node.text) },
            remedy: remedy(for: finding),
            cause: cause,
            opened: min(firstSeen, time)
        )
    }

    /// The command that repairs the finding, or else the advice.
    private func remedy(for finding: Finding) -> String? {
        guard let fix = report.fixes[finding.id] else { return nil }
        if !fix.steps.isEmpty {
            // Without a target, fix would take whichever cluster was shown last on that host.
            return report.connection.command("fix", arguments: report.repairTargets + ["--apply"])
        }
        if fix.advice.isEmpty { return nil }
        let nodeLabels = report.diagnosis.labels.forAdvice(on: [finding])
        return nodeLabels.applied(to: fix.advice).text
    }
}

extension ProblemTracker.Detection {
    static let noAnswerRuleID = "watch/no-answer"
    /// No rule produces this problem, so it has a fixed ID.
    private static let noAnswerFindingID = "0000000000000000"

    /// The most severe problem, which is raised when no node responds.
    static func noAnswer(_ reason: String, access: ClusterAccess, style: TerminalStyle, at time: Date) -> Self {
        let scanCommand = access.commandLine.command("scan", arguments: access.commandLine.targetPlaceholder)
        let episode = Episode(
            finding: noAnswerFindingID,
            rule: noAnswerRuleID,
            severity: .critical,
            title: style.localized("The cluster can't be examined"),
            message: style.localized("no node could be examined: ") + reason,
            impact: style.localized("The cluster is down or unreachable from this host."),
            nodes: [],
            remedy: style.localized("run \(scanCommand) on this host and on another host"),
            opened: time
        )
        return Self(episode)
    }
}

extension Episode {
    /// Whether the problem is that the watch can't examine the cluster or a node.
    var isAboutWatch: Bool { [ProblemTracker.Detection.noAnswerRuleID, Blindness.ruleID].contains(rule) }
}
