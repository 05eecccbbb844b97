import RuleFormat

/// The result of `rcdoctor why`: the status of each possible cause, and recent events.
package struct Answer: Sendable {
    package enum Status: String, Sendable {
        case confirmed, open
        case ruledOut = "ruled_out"
    }

    /// What is known of one candidate.
    package struct Cause: Sendable {
        package let name: String
        package let title: String
        package var status = Status.open
        /// The findings and suspects that confirm or suggest the cause, the strongest first.
        package var support: [Finding] = []
        /// Those that confirm it, and are part of the scan's report.
        package var findings: [Finding] = []
        /// The quotations that confirm, rule out or suggest the cause.
        package var evidence: [Evidence] = []
        /// The answer in a sentence, for a cause that was measured.
        package var summary: String?
        /// How the user can confirm or rule out the cause.
        package var check: [Instruction] = []
        package var fix: [Instruction]?
        /// The relevant options of the application's client library.
        package var options: [String] = []
        /// Whether the message names this cause, so that its fix is shown even if no fact confirms the cause.
        package var isImplied = false
        /// Whether its rules found nothing, although the cause may have been present at another time.
        package var wasNotSeen = false
        var needsMeasurement = false

        mutating func ruleOut(_ reason: Evidence) { (status, support, evidence) = (.ruledOut, [], [reason]) }

        fileprivate var rank: Int {
            switch status {
            case .confirmed: support.contains { $0.causedBy == nil } ? 0 : 1
            case .open where isImplied || support.contains { $0.measurement != nil }: 2
            case .open where support.contains { $0.severity >= .error }: 3
            case .open: !support.isEmpty ? 4 : wasNotSeen ? 6 : 5
            case .ruledOut: 7
            }
        }
    }

    package let complaint: Complaint
    /// The title of the symptom, and then those of the other symptoms in the text.
    package let titles: [String]
    /// Causes in the order confirmed, possible with evidence, possible, ruled out; the likeliest first in each group.
    package var causes: [Cause]
    /// The problems of the scan that are neither among the causes nor a repetition of the message.
    package var otherProblems: [Problem] = []
    /// The scan's first problem, if it is critical and no cause is confirmed.
    package var urgentProblem: Problem?
    /// What has happened to the servers, the oldest first.
    package var events: [Clue] = []
    /// The other facts that no printed finding quotes, the most telling first.
    package var clues: [Clue] = []
    /// The values of the settings that affect the symptom, such as `cluster-node-timeout 5000`.
    package var settings: [String] = []
    /// The measured nodes, the busiest first.
    package var load: [NodeLoad] = []
    /// What stands out in the measurement and confirms no cause, as sentences; the most notable first.
    package var observations: [String] = []
    /// What the measurement could not see or account for, and why, as sentences.
    package var gaps: [String] = []
    /// Whether each server was measured to the end.
    package var coversAllNodes = false

    package func causes(_ status: Status) -> [Cause] { causes.filter { $0.status == status } }
}

extension [Answer.Cause] {
    var ranked: Self { enumerated().sorted { ($0.1.rank, $0.0) < ($1.1.rank, $1.0) }.map(\.element) }
}
