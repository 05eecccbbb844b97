package import Localization
package import Rules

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
        package let status: Status
        /// The evidence that confirms, rules out or suggests the cause.
        package let evidence: [Evidence]
        /// The findings that confirm it.
        package let findings: [Finding]
        /// The answer in a sentence, for a cause that was measured.
        package let summary: String?
        /// How the user can confirm or rule out the cause.
        package let check: [Instruction]
        /// Advice for a cause that has no finding to provide it.
        package let fix: [Instruction]?
        /// The relevant options of the application's client library.
        package let options: [String]
        /// The row of the query that its texts are filled from.
        package var row: ResultRow?
        /// The findings that make an open cause more likely.
        package var suggestingFindings: [Finding] = []
        /// Whether the message names this cause, so that its fix is shown even if no fact confirms the cause.
        package var isImplied = false
    }

    package let complaint: Complaint
    package let language: Language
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
    /// What stands out in the measurement, whether or not it is a cause, as sentences; the most notable first.
    package var observations: [String] = []
    /// What the measurement could not see or account for, and why, as sentences.
    package var gaps: [String] = []
    /// Whether each server was measured to the end.
    package var coversAllNodes = false
    /// Queries that failed, each with the reason.
    package var failures: [String] = []

    package func causes(_ status: Status) -> [Cause] { causes.filter { $0.status == status } }
}
