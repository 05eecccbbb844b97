/// A text in English, and in Chinese if it has been translated.
package struct Wording: Sendable, Hashable {
    package var english = ""
    package var chinese: String?

}

/// An application error or a user's complaint: one file in `rules/why/symptoms`.
///
/// The format of this and the other files below `rules/why` is described in docs/internals/symptoms.md.
package struct Symptom: Sendable {
    /// Where the message originates; if a text has two symptoms, the later kind is closer to the cause.
    package enum Kind: String, Sendable, CaseIterable {
        case complaint, library, system, server
    }

    package enum Measurement: String, CaseIterable, Sendable {
        case load, connections, memory, queues
    }

    package let name: String
    package let title: Wording
    package let kind: Kind
    /// The first word of the server's reply, as in INFO errorstats.
    package let error: String?
    /// Patterns of the error messages that indicate this symptom.
    package let messagePatterns: [String]
    /// Keyword patterns, tried only on a short text that contains no known message.
    package let keywords: [String]
    /// Patterns that only extract details, such as the address.
    package let detailPatterns: [String]
    /// Names of candidates, the likeliest first.
    package let candidates: [String]
    /// Candidates that the message names; they come first among the possible causes, but only a fact confirms them.
    package let impliedCandidates: [String]
    /// The functions (see `Dependencies`) whose failure can cause the symptom.
    package let symptomOf: [String]
    /// Names of the relevant server settings.
    package let settings: [String]
    /// How long to PING the nodes to detect pauses.
    package let pingMilliseconds: Int?
    /// What is measured meanwhile.
    package let measures: Measurement?
    /// Complete messages that must be recognized as this symptom.
    package let examples: [String]
    package let source: RuleSource
}

/// A possible cause of symptoms: one entry of a file in `rules/why/candidates`.
package struct Candidate: Sendable {
    package enum Role: String, CaseIterable, Sendable {
        case master, replica
    }

    /// Evidence for or against a candidate.
    package enum Proof: Sendable {
        /// A finding of the rule with this id.
        case finding(String)
        /// A row of a query, with the templates that quote it.
        case query(sql: String, source: String, text: String)
    }

    package let name: String
    package let title: Wording
    package let confirmedBy: [Proof]
    /// Evidence that ranks the candidate above other open candidates, without proving it.
    package let suggestedBy: [Proof]
    /// Facts that rule out the candidate, even if other evidence suggests it.
    package let ruledOutBy: [Proof]
    /// Facts that hold only for this moment or host, so they rule out the candidate only if nothing suggests it.
    package let unlikelyIf: [Proof]
    /// If the message names an address, only findings about that address confirm the candidate.
    package let isAboutAddress: Bool
    /// Whether a measurement can detect this cause while it is active; if undetected, the cause ranks last.
    package let isMeasured: Bool
    /// Findings about unreachable nodes of another role do not count.
    package let aboutRole: Role?
    /// The only topology in which it can be the cause.
    package let topology: Topology?
    /// How the user can confirm or rule out the candidate.
    package let check: [AdviceStep]
    /// What is left to check once running nodes have replied to the commands in ``check``.
    package let remainingCheck: [AdviceStep]?
    /// The template for a one-sentence answer, filled from the row that confirms the candidate.
    package let summary: Wording?
    /// What to do once the candidate is confirmed without a finding.
    package let fix: [AdviceStep]?
    /// The relevant keys of `ClientLibrary.options`.
    package let options: [String]
    package let source: RuleSource
}

/// A client library: one file in `rules/why/libraries`.
package struct ClientLibrary: Sendable {
    package let name: String
    package let title: String
    /// The version whose messages were recorded; nil if they were only read in its source.
    package let testedVersion: String?
    /// Patterns that identify the library, such as its package names.
    package let identifyingPatterns: [String]
    /// Patterns of its own messages, by the name of the symptom.
    package let messages: [String: [String]]
    /// Patterns that only extract details, such as the address.
    package let detailPatterns: [String]
    /// Commands that must succeed for the library to start.
    package let startupCommands: [String]
    /// How its options are written, by topic.
    package let options: [String: String]
    package let source: RuleSource
}

/// A query whose rows become lines of the answer: a recent event, an observation or a gap of the measurement.
package struct NoteQuery: Sendable {
    package let part: SymptomBook.Part
    package let name: String
    /// For an event, its column `ago` holds the seconds since then, or NULL.
    package let sql: String
    package let text: Wording
    /// The name of the candidate for which a row is evidence.
    package let candidate: String?
    package let source: RuleSource
}
