package import ClusterModel
package import Localization
import UserText

/// A fact that may explain a symptom, and that no rule has interpreted.
package struct Clue: Sendable, Hashable {
    /// The kinds of clues, from the most to the least specific.
    package enum Kind: String, Sendable, CaseIterable {
        /// A connection or a probe that fails.
        case connection
        /// Settings that govern the failing function, and that differ from their defaults.
        case setting
        /// A command that a server has denied or failed to run, or a status that is not `ok`.
        case error
        /// Something that has happened since a server started.
        case event
        /// A warning in a log.
        case log
        /// The other findings on the same shard.
        case finding
    }

    /// The maximum number of clues for one symptom, and of their lines on a terminal.
    package static let limit = 8

    package let kind: Kind
    package let nodes: [NodeName]
    /// The fact in one line, which names the nodes.
    package let text: String
    /// Nil for a current state, and for an event whose time is unknown.
    package let secondsAgo: Int?

    package init(_ kind: Kind, text: String, nodes: [NodeName] = [], secondsAgo: Int? = nil) {
        self.kind = kind
        self.nodes = nodes
        self.text = text.printable
        self.secondsAgo = secondsAgo
    }

    /// Orders clues by time; a clue without a time is the oldest.
    package func isOlder(than other: Clue) -> Bool { secondsAgo ?? .max > other.secondsAgo ?? .max }
}

extension Language {
    /// `a`, `a and b`, or `a and 2 others`.
    package func shortList(of names: [String]) -> String {
        guard let first = names.first, let last = names.last, names.count > 1 else { return names.joined() }
        return names.count > 2
            ? localized("\(first) and \(names.count - 1) others") : localized("\(first) and \(last)\(hint: "names")")
    }
}
