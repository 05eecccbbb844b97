import Foundation
import Platform

/// Text in which parts may be unknown until the deployment runs, such as a pod's address or a variable that nothing sets.
///
/// An interpolated `PartialText` keeps its unknown parts. The text may hold a password, so it has no printable form.
package struct PartialText: Sendable, Hashable, CustomReflectable {
    /// Text of which nothing is known.
    package static let unknown = PartialText(knownParts: ["", ""])

    /// Shows an unknown part; as a private-use character, it equals no keyword, separator or digit.
    fileprivate static let placeholder: Unicode.Scalar = "\u{E000}"

    /// Never empty; an unknown part lies between each two of them.
    fileprivate var knownParts: [String]
    /// The size of `rendered` in UTF-8, for limits.
    private(set) var byteCount: Int

    /// Text that is completely known.
    package init(_ text: String) {
        knownParts = [text]
        byteCount = text.utf8.count
    }

    fileprivate init(knownParts: [String]) {
        self.knownParts = knownParts
        byteCount = knownParts.joined(separator: String(Self.placeholder)).utf8.count
    }

    package var customMirror: Mirror { Mirror(self, children: ["isKnown": isKnown]) }

    package var isKnown: Bool { knownParts.count == 1 }

    /// The text; nil if a part of it is unknown.
    package var known: String? { isKnown ? knownParts[0] : nil }

    /// The text with a placeholder for each unknown part, for names in facts, file lookups and pattern matching.
    ///
    /// The result does not tell whether the text is known, because the user's input may contain the same character.
    package var rendered: String { known ?? filled(with: String(Self.placeholder)) }

    /// The text with the same value for each unknown part.
    func filled(with value: String) -> String { knownParts.joined(separator: value) }

    /// The text before the first unknown part.
    var knownPrefix: String { knownParts[0] }
    var startsWithUnknown: Bool { !isKnown && knownPrefix.isEmpty }

    /// Whether the text is known to be empty.
    var isEmpty: Bool { byteCount == 0 }

    // MARK: Questions that only the known parts can answer with yes

    func hasPrefix(_ prefix: String) -> Bool { knownPrefix.hasPrefix(prefix) }
    func hasSuffix(_ suffix: String) -> Bool { knownParts[knownParts.count - 1].hasSuffix(suffix) }
    func mentions(_ text: String) -> Bool { knownParts.contains { $0.mentions(text) } }

    /// Whether this text may equal `text`, with each unknown part as a wildcard.
    func mayBe(_ text: String) -> Bool {
        if let known { return known == text }
        return fnmatch(filled(with: "*"), text, 0) == 0
    }

    // MARK: Joining and splitting

    mutating func append(_ character: Character) {
        knownParts[knownParts.count - 1].append(character)
        byteCount += character.utf8.count
    }

    static func += (text: inout PartialText, other: PartialText) {
        text.knownParts[text.knownParts.count - 1] += other.knownPrefix
        if !other.isKnown { text.knownParts += other.knownParts.dropFirst() }
        text.byteCount += other.byteCount
    }

    /// Applies a function for strings, which sees each unknown part as one ordinary character.
    func map(_ transform: (String) -> String) -> PartialText {
        if let known { return PartialText(transform(known)) }
        let standIn = StandIn(for: [self])
        return standIn.decode(transform(standIn.encode(self)))
    }

    /// Splits the text with a function for strings, which sees each unknown part as one ordinary character.
    func split(using splitter: (String) -> [some StringProtocol]) -> [PartialText] {
        let standIn = StandIn(for: [self])
        return splitter(standIn.encode(self)).map { standIn.decode(String($0)) }
    }

    /// The parts between the separators, without empty ones.
    func split(separator: Character) -> [PartialText] { split { $0.split(separator: separator) } }

    func splitAtWhitespace() -> [PartialText] { split { $0.split(whereSeparator: \.isWhitespace) } }

    /// The parts before and after the first separator.
    func halves(at separator: Character) -> (head: PartialText, tail: PartialText)? {
        let parts = split { $0.split(separator: separator, maxSplits: 1, omittingEmptySubsequences: false) }
        return parts.count == 2 ? (parts[0], parts[1]) : nil
    }

    // MARK: Paths

    var fileName: PartialText { map(FilePath.name) }
    var normalizedPath: PartialText { map(FilePath.normalized) }

    func absolutePath(in directory: PartialText) -> PartialText {
        let standIn = StandIn(for: [self, directory])
        return standIn.decode(FilePath.absolute(standIn.encode(self), in: standIn.encode(directory)))
    }
}

extension PartialText: ExpressibleByStringInterpolation {
    package struct StringInterpolation: StringInterpolationProtocol {
        fileprivate var text = PartialText(String())

        package init(literalCapacity: Int, interpolationCount: Int) {}

        package mutating func appendLiteral(_ literal: String) { text += PartialText(literal) }
        package mutating func appendInterpolation(_ value: String) { text += PartialText(value) }
        package mutating func appendInterpolation(_ value: PartialText) { text += value }
    }

    package init(stringLiteral text: String) { self.init(text) }
    package init(stringInterpolation: StringInterpolation) { self = stringInterpolation.text }
}

extension DefaultStringInterpolation {
    @available(*, deprecated, message: "A String has no unknown parts. Use `known`, or `rendered` for a name.")
    mutating func appendInterpolation(_ text: PartialText) { appendLiteral(text.rendered) }
}

extension [PartialText] {
    func joined(separator: PartialText) -> PartialText {
        guard var result = first else { return "" }
        for text in dropFirst() {
            result += separator
            result += text
        }
        return result
    }
}

/// Carries unknown parts through a parser of strings, as a character that the parser's input does not contain.
struct StandIn: Sendable {
    /// For input that is completely known.
    static let unneeded = StandIn(scalar: nil)

    /// Nil if the input has no unknown parts.
    private let scalar: Unicode.Scalar?

    private init(scalar: Unicode.Scalar?) { self.scalar = scalar }

    /// - Parameter texts: all of the parser's input.
    init(for texts: [PartialText]) {
        if texts.allSatisfy(\.isKnown) {
            self = .unneeded
            return
        }
        // Choose the first character, from the placeholder to the end of Unicode, that no text contains.
        let placeholder = PartialText.placeholder
        let taken = Set(texts.flatMap(\.knownParts).joined().unicodeScalars.filter { $0 >= placeholder })
        let candidates = (placeholder.value...0x10FFFF).lazy.compactMap { Unicode.Scalar($0) }
        scalar = candidates.first { !taken.contains($0) } ?? placeholder
    }

    /// Returns the input for the parser, with the stand-in for each unknown part.
    func encode(_ text: PartialText) -> String {
        // Without a stand-in, the input has no unknown parts to replace.
        guard let scalar else { return text.rendered }
        return text.filled(with: String(scalar))
    }

    /// Restores the unknown parts in a result of the parser.
    func decode(_ text: String) -> PartialText {
        guard let scalar else { return PartialText(text) }
        let parts = text.unicodeScalars.split(separator: scalar, omittingEmptySubsequences: false)
        return PartialText(knownParts: parts.map { String($0) })
    }
}
