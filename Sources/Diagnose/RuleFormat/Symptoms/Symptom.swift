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
    package let title: String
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
