/// A possible cause of symptoms, as a list of rules: one entry of a file in `rules/why/candidates`.
package struct Candidate: Sendable {
    package enum Role: String, CaseIterable, Sendable {
        case master, replica
    }

    /// The period in which the rules of a candidate would see the cause.
    package enum Visibility: String, CaseIterable, Sendable {
        case now
        case sinceStart = "since_start"
        case whileMeasured = "while_measured"
    }

    package let name: String
    package var title: String
    package let confirmedBy: [RuleSelector]
    /// Findings that rank the candidate above other open candidates, without proving it.
    package let suggestedBy: [RuleSelector]
    /// Nil if the rules can miss the cause, as they do one on the application's side.
    package let visibility: Visibility?
    /// If the message names an address, only findings about that address confirm the candidate.
    package let isAboutAddress: Bool
    /// Findings about unreachable nodes of another role do not count.
    package let aboutRole: Role?
    /// The only topology in which it can be the cause.
    package let topology: Topology?
    /// How the user can confirm or rule out the candidate; empty if that takes a longer measurement.
    package var check: [AdviceStep]
    /// What is left to check once running nodes have replied to the commands in ``check``.
    package var remainingCheck: [AdviceStep]
    /// What to do if only the message or a suspect names the cause.
    package var fix: [AdviceStep]
    /// The relevant keys of `ClientLibrary.options`.
    package let options: [String]
    package let source: RuleSource

    var advice: [RuleFix] { [check, remainingCheck, fix].map(RuleFix.advice) }
}

/// Selects findings: `area/rule`, optionally followed by `column=one|two` or `column!=one`.
package struct RuleSelector: Sendable {
    package let rule: String
    package let column: String?
    package let values: [String]
    package let isNegated: Bool

    init?(_ text: String) {
        guard let match = text.wholeMatch(of: /(\S+)(?: (\w+)(!?)=(\S+))?/) else { return nil }
        rule = String(match.1)
        column = match.2.map(String.init)
        isNegated = match.3 == "!"
        values = match.4?.split(separator: "|").map(String.init) ?? []
    }
}
