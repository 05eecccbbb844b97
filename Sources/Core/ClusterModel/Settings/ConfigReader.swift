import UserText

/// The server that will read a config or ACL file, which decides whether an unknown line is an error.
package enum ConfigReader: Sendable, Hashable {
    /// A release that rcdoctor's tables cover.
    case known(ServerVersion)
    /// A release after those.
    case newer(ServerVersion)
    case unknown

    package enum Verdict: Sendable {
        case rejects, mayReject
        /// The line is valid, or nothing suggests a mistake.
        case mayAccept
    }

    /// A server whose version lies in a range, as `redis:8` names one.
    package init(from oldest: ServerVersion, to newest: ServerVersion) {
        self = newest.isKnown ? .known(newest) : oldest.isKnown ? .unknown : .newer(oldest)
    }

    package init(_ version: ServerVersion?) { self = version.map { Self(from: $0, to: $0) } ?? .unknown }

    package var isNewer: Bool { if case .newer = self { true } else { false } }

    package func verdict(on flaw: LineFlaw) -> Verdict {
        switch (flaw, self) {
        case (.joinedQuotes, .known(let version)): version.joinsQuotes ? .mayAccept : .rejects
        case (.joinedQuotes, .newer(let version)): version.joinsQuotes ? .mayAccept : .mayReject
        case (.invalid, _), (_, .known), (.likelyMistake, .unknown), (.notYesOrNo, .unknown): .rejects
        case (.likelyMistake, .newer), (.unlisted, .unknown), (.joinedQuotes, .unknown): .mayReject
        case (.unlisted, .newer), (.notYesOrNo, .newer): .mayAccept
        }
    }
}

/// How likely it is that some release accepts a line that others reject.
package enum LineFlaw: Sendable {
    /// No release will accept it, such as prose or an unclosed quote.
    case invalid
    /// Every known release rejects it, and it resembles a valid line: `apendonly yes`, or `maxmemory 2gigs`.
    case likelyMistake
    /// Every known release rejects it, but new releases add such words.
    case unlisted
    /// A switch has another value. That is nearly always a mistake, but a new release may have made the switch a choice.
    case notYesOrNo
    /// Text follows a closing quote, which only Valkey 9.0 and later accept.
    case joinedQuotes
}

extension LineFlaw {
    /// The flaw of a word that is not among the valid ones.
    package init(of word: String, among valid: some Sequence<String>) {
        self = nearMiss(of: word, among: valid) == nil ? .unlisted : .likelyMistake
    }
}

extension ServerVersion {
    fileprivate var joinsQuotes: Bool { isValkey(atLeast: 90_000) }
}
