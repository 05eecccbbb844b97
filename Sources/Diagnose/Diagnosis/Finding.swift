package import ClusterModel
package import Facts
import Localization
package import RuleFormat
package import Rules
import UserText

/// One thing that is wrong, on one subject, with its evidence.
package struct Finding: Sendable {
    /// Stable between runs: the same fault on the same subject has the same id.
    package let id: String
    package var rule: Rule { _read { yield sharedRule.value } }
    let sharedRule: SharedRule
    /// The severity that is reported: that of the finding's worst consequence, if it exceeds `ownSeverity`.
    package var severity: Severity { max(ownSeverity, inheritedSeverity ?? ownSeverity) }
    /// The severity that the rule has found, which repairs use to tell a failure from a risk.
    package let ownSeverity: Severity
    /// Whether the row or case lowered the severity; such a finding does no harm now, so it can't be a cause.
    let isLowered: Bool
    /// Whether the finding depends on something that the files do not state.
    ///
    /// It is then a warning at most, its message names the assumption, and it is not repaired automatically.
    package let isAssumed: Bool
    /// What the facts show.
    package let observation: String
    /// The cause, if a fact distinguishes it from other causes of the same observation.
    package let cause: String?
    /// What the finding is inferred from; nil for an observation.
    package let restsOn: String?
    /// Nil if the facts don't date the finding.
    let period: Period?
    /// The sentence that says when the fault ended; nil unless it is over.
    package let ending: String?
    package let impact: String
    /// The affected addresses, the main one first.
    package let nodes: [NodeName]
    package var row: ResultRow
    package let evidence: [Evidence]
    /// Used to match causes with consequences.
    package let subjects: Subjects
    /// Why the finding is muted: an operator's reason, or the baseline that contains it.
    package var muteReason: String?
    /// Id of the finding that explains this one.
    package var causedBy: String?
    /// The evidence for `causedBy`.
    package var witness: Witness?
    /// Ids of findings that could explain this one, but lack a witness; empty if it has a cause.
    package var possibleCauseIDs: [String] = []
    /// Ids of the findings that this one explains.
    package var consequenceIDs: [String] = []
    var inheritedSeverity: Severity?

    /// The observation and its cause as one sentence, followed by the time at which the fault ended.
    package var message: String {
        let statement = cause.map { observation + rule.language.localized(": ") + $0 } ?? observation
        return ending.map { rule.language.sentences([rule.language.addingFullStop(to: statement), $0]) } ?? statement
    }

    package var isOver: Bool { ending != nil }

    /// The evidence that the message does not already quote.
    package var additionalEvidence: [Evidence] {
        evidence.filter { !(message.hasPrefix($0.source) && message.hasSuffix($0.text)) }
    }

    /// The evidence that a short report has room for; a rule lists its most important evidence first.
    package var mainEvidence: [Evidence] { Array(additionalEvidence.prefix(2)) }

    /// Whether the finding is a symptom whose cause neither the finding itself nor another finding names.
    package var isUnexplained: Bool {
        guard causedBy == nil else { return false }
        if let isSymptom = row["symptom"]?.integer { return isSymptom != 0 }
        return rule.isSymptom && cause == nil
    }

    /// Whether the finding says that data has been lost or may be lost.
    package var warnsOfDataLoss: Bool { rule.warnsOfDataLoss || rule.harm == .loss }

    package var isMuted: Bool { muteReason != nil }

    /// Whether the finding rules out a kind of work; `BlockedWork` says which nodes are affected.
    package func blocks(_ work: BlockedWork) -> Bool {
        // A rule marks the variants of its fault that do no harm now, and such a server can be started or promoted.
        let isHarmlessVariant = isLowered && [.start, .promotion].contains(work)
        return rule.blocks.contains(work) && !isHarmlessVariant
    }

    /// Whether the finding is shown as one line and left out of plans; see `Harm.advisory`.
    package var isAdvisory: Bool { rule.harm == .advisory && severity == .notice }

    /// The effect on clients; always `unproved` below the severity `error`.
    package var clientEffect: ClientEffect {
        guard ownSeverity >= .error else { return .unproved }
        return row["client_effect"]?.text.flatMap(ClientEffect.init) ?? rule.clientEffect
    }

    /// The server whose clients are affected; never a client, or a node that is only mentioned.
    package var affectedServer: String? {
        row["node"]?.text
            ?? nodes.map(\.text).first {
                subjects.nodes.contains($0) || subjects.shards.contains($0) || subjects.pair?.to == $0
            }
    }

    /// How long the fault has lasted in seconds, if the rule reports that; otherwise the fault counts as new.
    package var sinceSeconds: Int64 { row["since_seconds"]?.integer ?? 0 }
    /// The frame of a capture in which the fault began.
    var frame: Int64? { row["first_frame"]?.integer ?? row["frame"]?.integer }

    package var key: [(column: String, value: FactValue)] {
        rule.key.map { ($0, row[$0] ?? .null) }
    }

    /// The finding with only these columns of its row.
    package func restricted(to columns: Set<String>) -> Finding {
        let cells = row.cells.filter { columns.contains($0.column) }
        var finding = self
        finding.row = ResultRow(columns: cells.map(\.column), values: cells.map(\.value), queryName: row.queryName)
        return finding
    }

    func matches(_ mute: RuleMute) -> Bool {
        rule.id == mute.rule && mute.key.allSatisfy { row[$0.key]?.description == $0.value }
    }
}

extension NodeLabels {
    /// The advice with labels in its sentences; commands keep their addresses.
    package func applied(to advice: [Instruction]) -> [Instruction] {
        advice.map { step in
            var step = step
            step.text = applied(to: step.text)
            step.notes = step.notes.map(applied(to:))
            return step
        }
    }

    /// The labels for advice on these findings: without the addresses that their advice gives as evidence.
    package func forAdvice(on findings: [Finding]) -> NodeLabels {
        guard !isEmpty else { return self }
        let addresses = findings.flatMap { finding in
            finding.rule.advice.flatMap { (try? Template($0.text))?.addresses(in: finding.row) ?? [] }
        }
        return excludingAddresses(in: addresses)
    }
}

/// A quotation that proves a finding.
package struct Evidence: Sendable, Hashable {
    /// The node and command quoted: `127.0.0.1:9004 INFO replication`.
    package private(set) var source: String
    package private(set) var text: String
    /// For decisions, which must not depend on the language of the report.
    let englishSource, englishText: String

    package init(source: String, text: String) {
        englishSource = source.printable
        englishText = text.printable
        self.source = englishSource
        self.text = englishText
    }

    func translated(source: String, text: String) -> Evidence {
        var evidence = self
        evidence.source = source.printable
        evidence.text = text.printable
        return evidence
    }
}

extension ClientEffect {
    /// Whether slots are not served, as opposed to requests that fail on one node.
    package var isOutage: Bool { self == .clusterDown || self == .slotsDown }
}

/// A rule has dozens of counted references, which every loop over findings would otherwise copy.
final class SharedRule: Sendable {
    let value: Rule

    init(_ value: Rule) { self.value = value }
}
