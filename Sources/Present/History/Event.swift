package import Foundation
package import RuleFormat

/// Something that happened in a cluster while it was watched.
package struct Event: Sendable, Codable, Hashable {
    package enum Kind: String, Sendable, Codable {
        /// A problem began.
        case opened
        /// The problem turned out to be a consequence of another.
        case explained
        /// The problem keeps recurring; further occurrences are only counted.
        case flapping
        /// The problem ended.
        case closed
        /// A member, role, owner or setting changed, or a node was restarted.
        case changed
        /// The packets that led to a critical event were written to a file.
        case packets
        /// A measurement found the cause of stalls, of a busy main thread, or of fast growth.
        case measured
        /// Slots or a replication group stopped serving reads or writes.
        case outage
        /// The outage ended.
        case restored
    }

    package var time: Date
    package var kind: Kind
    package var severity: Severity?
    /// The rule that found it.
    package var rule: String?
    /// ID of the finding.
    package var finding: String?
    package var nodes: [String] = []
    /// The pod or container of a problem's first node, when the problem began.
    package var pod: String?
    /// What changed, for example `role`, `slots` or `setting`; or what was measured: `load`, `memory` or `connections`.
    package var subject: String?
    /// Name of the setting, or of the candidate of `why` that a measurement confirmed.
    package var name: String?
    package var before: String?
    package var after: String?
    /// The event as a sentence.
    package var text: String
    /// The number of consequences, or the number of times that the problem has recurred.
    package var count: Int?
    /// The duration of a problem or an outage that has ended.
    package var seconds: Int?
    /// The number of similar events that were collapsed into this one.
    package var more: Int?
    /// True if the text may name keys and clients.
    package var includesUserData: Bool?
    /// True for a further change of a flapping value; the history keeps only the latest one, and nobody is notified.
    package var isRepetition: Bool?
    /// Set for the kinds `outage` and `restored`.
    package var outage: Outage?

    package init(_ time: Date, kind: Kind, text: String) {
        self.time = time
        self.kind = kind
        self.text = text
    }

    package init(_ time: Date, kind: Kind, episode: Episode, count: Int? = nil) {
        self.init(time, kind: kind, text: episode.message)
        severity = episode.severity
        rule = episode.rule
        finding = episode.finding
        nodes = episode.nodes
        pod = episode.pod
        self.count = count
        seconds = episode.closed.map { Int($0.timeIntervalSince(episode.opened)) }
    }
}

/// One problem from its beginning to its end.
package struct Episode: Sendable, Codable, Hashable {
    /// The ID of the finding, which stays the same when the problem recurs.
    package var finding: String
    package var rule: String
    package var severity: Severity
    package var title: String
    package var message: String
    package var impact: String
    package var nodes: [String]
    /// The pod or container of the first node, when the problem began.
    package var pod: String?
    /// What to run, or to do by hand.
    package var remedy: String?
    /// ID of the finding that explains this one.
    package var cause: String?
    package var opened: Date
    package var closed: Date?
    /// How often the problem occurred within this episode.
    package var count = 1
    /// The last measurement that explains the problem.
    package var measurement: Event?

    package init(
        finding: String,
        rule: String,
        severity: Severity,
        title: String,
        message: String,
        impact: String,
        nodes: [String],
        pod: String? = nil,
        remedy: String? = nil,
        cause: String? = nil,
        opened: Date
    ) {
        self.finding = finding
        self.rule = rule
        self.severity = severity
        self.title = title
        self.message = message
        self.impact = impact
        self.nodes = nodes
        self.pod = pod
        self.remedy = remedy
        self.cause = cause
        self.opened = opened
    }
}
