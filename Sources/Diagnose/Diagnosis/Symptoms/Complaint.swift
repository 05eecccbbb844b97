package import ClusterModel
import Localization
package import RuleFormat

/// The symptom recognized in a user's error message or description, with the details extracted from it.
///
/// It keeps nothing of the text but a few validated details, so that no secret in the text can be printed or stored.
package struct Complaint: Sendable {
    package let symptom: Symptom
    /// The pattern that matched, as written in the symptom's file.
    package let pattern: String
    /// Whether the text is a known phrase and nothing else, such as `no failover`.
    package let isExactMatch: Bool
    package var library: ClientLibrary?
    /// Other symptoms in the text that are at least as close to a cause.
    package let others: [Symptom]

    /// Whether the text comes from a cluster or from Sentinel; nil if it has the words of both, or of neither.
    let topology: Topology?
    package private(set) var slot: Int?
    /// The address in the message; it is untrusted, so never connect to it.
    package private(set) var address: Endpoint?
    package private(set) var host: String?
    package var user: String?
    /// A command that servers know, as in ACL rules: `cluster|slots`.
    package private(set) var command: String?
    package private(set) var timeoutMilliseconds: Int?

    /// The maximum length in bytes of a text in which single keywords are matched.
    private static let maxKeywordTextBytes = 300
    /// In a text with more words, a single keyword such as `memory` may be mentioned in passing.
    private static let maxWordsBesideCommonWord = 6.0
    /// A pattern with this many matches outranks all rarer ones.
    private static let dominantMatchCount = 10

    private static let topologyKeywords: [Topology: [String]] = [
        .cluster: ["cluster", "hash slot", "failover auth", "unable to failover", "集群"],
        .replication: [
            "sentinel", "sdown", "odown", "failover-abort", "+switch-master", "nogoodslave", "noquorum", "哨兵",
        ],
    ]

    private struct Hit {
        let symptom: Symptom
        let library: String?
        let pattern: TextPattern
        let match: TextPattern.Match

        var rank: Int { Symptom.Kind.allCases.firstIndex(of: symptom.kind) ?? 0 }

        var isErrorCode: Bool { pattern.text.uppercased() == symptom.error || pattern.text.allSatisfy(\.isUppercase) }

        func covers(_ other: Hit) -> Bool {
            let own = match.range
            let inner = other.match.range
            return pattern.weight > other.pattern.weight && own.lowerBound <= inner.lowerBound
                && own.upperBound >= inner.upperBound
        }
    }

    /// Nil if no symptom is found in the text.
    ///
    /// Libraries wrap the errors of servers and of the system, so the innermost kind wins, then a message that names
    /// its cause, and then the longest phrase.
    package init?(_ pasted: String, book: SymptomBook) {
        let text = PastedText(pasted)
        let symptoms = book.symptoms.values.sorted { $0.name < $1.name }
        let libraries = book.libraries.values.sorted { $0.name < $1.name }
        var all = symptoms.flatMap { Self.hits($0.messagePatterns, of: $0, in: text) }
        for library in libraries {
            for symptom in symptoms {
                all += Self.hits(library.messages[symptom.name] ?? [], of: symptom, library: library.name, in: text)
            }
        }
        func isWholeText(_ hit: Hit) -> Bool {
            // A full stop or a line break may follow.
            hit.match.range.lowerBound == 0 && text.bytes[hit.match.range.upperBound...].allSatisfy(". ".utf8.contains)
        }
        if text.bytes.count <= Self.maxKeywordTextBytes {
            let titles = symptoms.flatMap { symptom in
                Self.hits(Language.allCases.map { book.title(of: symptom, in: $0.rawValue) }, of: symptom, in: text)
            }
            // The title of one symptom may contain a message of another.
            if let title = titles.first(where: isWholeText) {
                all = [title] + all.filter { $0.symptom.name == title.symptom.name }
            } else if all.isEmpty {
                // The pairs of Chinese characters overlap, so each counts half.
                let length = Guess.words(in: pasted).reduce(0.0) { $0 + ($1.allSatisfy(\.isASCII) ? 1 : 0.5) }
                let isTerse = length <= Self.maxWordsBesideCommonWord
                let keywords = symptoms.flatMap { Self.hits($0.keywords + [$0.name], of: $0, in: text) }
                all =
                    titles + keywords.filter { isTerse || Guess.words(in: $0.pattern.text).count > 1 || $0.isErrorCode }
            }
        }
        let hits = all.filter { hit in !all.contains { $0.covers(hit) } }
        let counts = Dictionary(grouping: hits, by: \.pattern.text).mapValues(\.count)
        func score(_ hit: Hit) -> (Int, Int, Int, Int, Int) {
            let isDominant = counts[hit.pattern.text, default: 0] >= Self.dominantMatchCount
            let namesCause = !hit.symptom.impliedCandidates.isEmpty
            return (isDominant ? 1 : 0, hit.rank, namesCause ? 1 : 0, hit.pattern.weight, hit.match.range.lowerBound)
        }
        guard let best = hits.max(by: { score($0) < score($1) }) else { return nil }
        // Neither the Kubernetes DNS suffix nor "Sentinel cluster" refers to a Redis cluster.
        let lowercased = String(decoding: text.bytes, as: UTF8.self).lowercased().replacing("cluster.local", with: "")
            .replacing("sentinel cluster", with: "sentinel")
        let topologies = Self.topologyKeywords.filter { $0.value.contains(where: lowercased.contains) }.keys
        topology = topologies.count == 1 ? topologies.first : nil
        symptom = best.symptom
        pattern = best.pattern.text
        isExactMatch = all.contains(where: isWholeText)
        let library = Self.library(among: libraries, hits: all, text: text)
        self.library = library
        others = symptoms.filter { other in
            other.name != best.symptom.name && hits.contains { $0.symptom.name == other.name && $0.rank >= best.rank }
        }
        let detailPatterns = (best.symptom.detailPatterns + (library?.detailPatterns ?? [])).compactMap {
            try? TextPattern($0)
        }
        let own = all.filter { $0.symptom.name == best.symptom.name }.map(\.match)
        for match in [best.match] + own + detailPatterns.flatMap({ $0.matches(in: text) }) {
            consume(match.fields, text: text)
        }
        host = address?.host ?? host
    }

    /// Whether a line contains one of the messages of the symptom.
    func isRepeated(in line: String) -> Bool {
        !Self.hits(symptom.messagePatterns + [pattern], of: symptom, in: PastedText(line)).isEmpty
    }

    private static func hits(
        _ patterns: [String],
        of symptom: Symptom,
        library: String? = nil,
        in text: PastedText
    ) -> [Hit] {
        patterns.compactMap { try? TextPattern($0) }.flatMap { pattern in
            pattern.matches(in: text).map { Hit(symptom: symptom, library: library, pattern: pattern, match: $0) }
        }
    }

    /// The library whose patterns match the text best; nil if none matches or there is a tie.
    private static func library(among libraries: [ClientLibrary], hits: [Hit], text: PastedText) -> ClientLibrary? {
        let scores = libraries.map { library -> Int in
            let signs = library.identifyingPatterns.compactMap { try? TextPattern($0) }.filter {
                !$0.matches(in: text).isEmpty
            }
            let messages = hits.filter { $0.library == library.name }.map(\.pattern.weight).max() ?? 0
            return 100 * signs.count + messages
        }
        guard let most = scores.max(), most > 0, scores.count(where: { $0 == most }) == 1 else { return nil }
        return scores.firstIndex(of: most).map { libraries[$0] }
    }

    /// Keeps the first valid value of each kind.
    private mutating func consume(_ fields: [TextPattern.Field: String], text: PastedText) {
        slot = slot ?? fields[.slot].flatMap { Int($0) }.flatMap { $0 < HashSlot.count ? $0 : nil }
        if address == nil, let found = fields[.address].flatMap(Self.address), isHost(found.host, text: text) {
            address = found
        }
        if host == nil, let found = fields[.host], !Self.isMasked(found), isHost(found, text: text) { host = found }
        user = user ?? fields[.user].flatMap { $0.utf8.count <= 64 && !text.mayBeCredential($0) ? $0 : nil }
        // An unknown command may be a password that was typed in the wrong place.
        let known = fields[.command].flatMap { ServerCommand.find($0.split(separator: "|").map(String.init)) }
        command = command ?? known?.name.lowercased().replacing(" ", with: "|")
        timeoutMilliseconds = timeoutMilliseconds ?? fields[.timeout].flatMap(Self.milliseconds)
    }

    /// Whether a word is safe to print as a host: a library may have mistaken part of a password for one.
    private func isHost(_ word: String, text: PastedText) -> Bool {
        let parts = word.split(separator: ".")
        if parts.count == 4, parts.allSatisfy({ UInt8($0) != nil }) { return true }
        guard !text.mayBeCredential(word) else { return false }
        if word.contains(":") {
            return word.count(where: { $0 == ":" }) > 1 && word.allSatisfy { $0.isHexDigit || ":.".contains($0) }
        }
        // A name that did not resolve could be anything, so require that it looks like a domain name.
        return symptom.name != "name-not-resolved" || parts.count > 1 && !word.contains(where: \.isUppercase)
    }

    /// Reads `host:port`, Java's `name/10.0.0.1:7000` and `name/<unresolved>:7000`, a URI, or IPv6 without brackets.
    private static func address(_ word: String) -> Endpoint? {
        let last = String(word.replacing("/<unresolved>", with: "").split(separator: "/").last ?? "")
        guard !isMasked(last), let colon = last.lastIndex(of: ":") else { return nil }
        return Endpoint(last) ?? Endpoint("[\(last[..<colon])]\(last[colon...])")
    }

    private static func isMasked(_ word: String) -> Bool {
        let host = word.lowercased().prefix { $0 != ":" }
        return word.contains { "*<>".contains($0) } || host == "host"
            || host.split(separator: ".").contains { $0.allSatisfy { $0 == "x" } }
    }

    /// A number without a unit is milliseconds.
    private static func milliseconds(_ word: String) -> Int? {
        let digits = word.prefix { $0.isNumber || $0 == "." }
        guard let number = Double(digits), number < 1e9 else { return nil }
        let unit = word[digits.endIndex...].trimmingPrefix(" ").lowercased()
        return Int(number * (unit.hasPrefix("min") ? 60_000 : unit == "s" || unit.hasPrefix("sec") ? 1000 : 1))
    }
}
