import ClusterModel

/// A pasted text, prepared for matching: on one line, with one kind of quote, and without the credentials of URIs.
struct PastedText {
    /// Longer input is truncated to its last `maxBytes` bytes.
    static let maxBytes = 1 << 20

    let bytes: [UInt8]
    /// The same with ASCII letters in lower case.
    let folded: [UInt8]
    /// Everything that precedes an `@`, lowercased.
    private let credentials: [UInt8]

    init(_ text: String) {
        let raw = Array(text.utf8.suffix(Self.maxBytes))
        var bytes: [UInt8] = []
        var index = 0
        while index < raw.count {
            var byte = raw[index]
            index += 1
            let next = index < raw.count ? raw[index] : 0
            if byte == 0x1B, next == UInt8(ascii: "[") {
                // A colour code ends with a letter.
                index = (raw[(index + 1)...].firstIndex { $0 >= 0x40 } ?? raw.count - 1) + 1
                continue
            }
            if byte == UInt8(ascii: "\\"), "\"'".utf8.contains(next) { continue }
            if byte == UInt8(ascii: "\\"), "nrt".utf8.contains(next) {
                // A stack trace inside a JSON log.
                byte = 0x20
                index = index + 1
            } else if byte == 0xE2, next == 0x80, index + 1 < raw.count, (0x98...0x9D).contains(raw[index + 1]) {
                // Typographic quotes.
                byte = UInt8(ascii: "'")
                index = index + 2
            } else if byte == UInt8(ascii: "\"") || byte == UInt8(ascii: "`") {
                byte = UInt8(ascii: "'")
            }
            if byte > 0x20 {
                bytes.append(byte)
            } else if bytes.last != 0x20 {
                bytes.append(0x20)
            }
        }
        let tokens = bytes.split(separator: 0x20)
        self.bytes = Array(tokens.map(Self.withoutCredentials).joined(separator: [0x20]))
        folded = self.bytes.map(Self.fold)
        credentials = tokens.indices.flatMap { Self.credentials(endingIn: tokens[...$0]) }.map(Self.fold)
    }

    /// Whether a value contains an `@`, or precedes one anywhere in the text.
    ///
    /// A library that misreads a URI repeats parts of the password as the host or the port.
    func mayBeCredential(_ value: String) -> Bool {
        value.contains("@")
            || credentials.firstOffset(of: value.utf8.map(Self.fold), in: credentials.indices) != nil
    }

    /// The text before the `@` of the last word, followed by a space; empty if there is no `@`.
    private static func credentials(endingIn tokens: ArraySlice<ArraySlice<UInt8>>) -> [UInt8] {
        guard let word = tokens.last, let end = word.lastIndex(of: UInt8(ascii: "@")) else { return [] }
        // The password of a URI may have spaces.
        let start = tokens.suffix(4).lastIndex { $0.firstRange(of: "://".utf8) != nil } ?? tokens.endIndex - 1
        let before = Array((Array(tokens[start...].dropLast()) + [word[..<end]]).joined(separator: [0x20]))
        // The members of a JSON object have no spaces between them.
        let members = before.split(separator: Array("','".utf8), omittingEmptySubsequences: false)
        return members.enumerated().flatMap { (place, member) -> [UInt8] in
            guard place == members.count - 1 || member.contains(UInt8(ascii: "@")) else { return [] }
            return Array(member[(member.firstRange(of: "://".utf8)?.upperBound ?? member.startIndex)...]) + [0x20]
        }
    }

    static func fold(_ byte: UInt8) -> UInt8 { byte >= 0x41 && byte <= 0x5A ? byte + 0x20 : byte }

    private static func withoutCredentials(_ word: ArraySlice<UInt8>) -> ArraySlice<UInt8> {
        guard let end = word.lastIndex(of: UInt8(ascii: "@")), let scheme = word[..<end].firstRange(of: "://".utf8)
        else { return word }
        return word[..<scheme.upperBound] + word[(end + 1)...]
    }
}

/// A phrase to look for in a message, such as `MOVED {slot} {address}`.
///
/// `...` skips text. Case is ignored, unless the phrase has no lower-case letter. It matches whole words.
struct TextPattern {
    /// What a placeholder reads.
    enum Field: String, CaseIterable {
        case slot, address, host, user, command, timeout
    }

    struct Match {
        let range: Range<Int>
        let fields: [Field: String]
    }

    /// Why a pattern can't be used.
    struct SyntaxError: Error {
        let message: String
    }

    private enum Piece {
        case literal([UInt8])
        case field(Field)
        case gap
    }

    /// The maximum number of bytes that `...` skips.
    private static let maxGap = 400
    /// Matches beyond this number add nothing.
    private static let maxMatches = 20

    let text: String
    /// The number of literal bytes: the more, the more specific.
    let weight: Int
    private let pieces: [Piece]
    private let isCaseSensitive: Bool

    init(_ text: String) throws(SyntaxError) {
        var pieces: [Piece] = []
        var rest = Substring(
            text.replacing("\"", with: "'").replacing("`", with: "'").replacing(" ... ", with: "{...}")
        )
        var literals = ""
        while !rest.isEmpty {
            let literal = rest.prefix { $0 != "{" }
            if !literal.isEmpty { pieces.append(.literal(Array(literal.utf8))) }
            literals += literal
            rest = rest[literal.endIndex...]
            guard !rest.isEmpty else { break }
            guard let end = rest.firstIndex(of: "}") else { throw SyntaxError(message: "'{' without '}'") }
            let name = rest[..<end].dropFirst()
            guard let piece = name == "..." ? Piece.gap : Field(rawValue: String(name)).map(Piece.field) else {
                let names = Field.allCases.map(\.rawValue).joined(separator: ", ")
                throw SyntaxError(message: "unknown placeholder {\(name)}; expected one of \(names)")
            }
            pieces.append(piece)
            rest = rest[end...].dropFirst()
        }
        guard case .literal? = pieces.first else { throw SyntaxError(message: "a pattern must begin with a word") }
        guard pieces.count(where: { if case .gap = $0 { true } else { false } }) <= 1 else {
            throw SyntaxError(message: "a pattern may skip text only once")
        }
        let isCaseSensitive = !literals.contains(where: \.isLowercase)
        self.text = text
        self.isCaseSensitive = isCaseSensitive
        weight = literals.utf8.count
        self.pieces = pieces.map { piece in
            guard case .literal(let bytes) = piece, !isCaseSensitive else { return piece }
            return .literal(bytes.map(PastedText.fold))
        }
    }

    /// The first matches, in the order of the text.
    func matches(in text: PastedText) -> [Match] {
        guard case .literal(let first)? = pieces.first else { return [] }
        let bytes = isCaseSensitive ? text.bytes : text.folded
        var matches: [Match] = []
        var place = 0
        while matches.count < Self.maxMatches, let start = bytes.firstOffset(of: first, in: place..<bytes.count) {
            var fields: [Field: String] = [:]
            place = start + 1
            guard !Self.splitsWord(bytes, at: start),
                let end = match(pieces[...], at: start, bytes: bytes, text: text, fields: &fields)
            else { continue }
            matches.append(Match(range: start..<end, fields: fields))
            place = end
        }
        return matches
    }

    /// Returns where the match ends.
    private func match(
        _ pieces: ArraySlice<Piece>,
        at place: Int,
        bytes: [UInt8],
        text: PastedText,
        fields: inout [Field: String]
    ) -> Int? {
        guard let piece = pieces.first else { return Self.splitsWord(bytes, at: place) ? nil : place }
        let rest = pieces.dropFirst()
        switch piece {
        case .literal(let literal):
            guard bytes[place...].starts(with: literal) else { return nil }
            return match(rest, at: place + literal.count, bytes: bytes, text: text, fields: &fields)
        case .field(let field):
            let word = field.word(in: text.bytes[place...].prefix(300))
            guard !word.isEmpty, let end = match(rest, at: word.endIndex, bytes: bytes, text: text, fields: &fields)
            else { return nil }
            fields[field] = String(decoding: word, as: UTF8.self)
            return end
        case .gap:
            guard case .literal(let next)? = rest.first else { return nil }
            let limit = min(bytes.count, place + Self.maxGap)
            var from = place
            while let start = bytes.firstOffset(of: next, in: from..<limit) {
                if let end = match(rest, at: start, bytes: bytes, text: text, fields: &fields) { return end }
                from = start + 1
            }
            return nil
        }
    }

    private static func splitsWord(_ bytes: [UInt8], at place: Int) -> Bool {
        place > 0 && place < bytes.count && bytes[place - 1].isAlphanumeric && bytes[place].isAlphanumeric
    }
}

extension TextPattern.Field {
    /// The longest prefix that can be a value of this field, including masked addresses.
    fileprivate func word(in bytes: ArraySlice<UInt8>) -> ArraySlice<UInt8> {
        switch self {
        case .slot: return bytes.prefix(while: \.isDigit)
        case .user: return bytes.prefix { $0 != 0x20 && $0 != UInt8(ascii: "'") }
        case .command: return bytes.prefix { $0.isAlphanumeric || "|_-.".utf8.contains($0) }
        case .timeout:
            let number = bytes.prefix { $0.isDigit || $0 == UInt8(ascii: ".") }
            guard !number.isEmpty else { return number }
            let unit = bytes[number.endIndex...].trimmingPrefix([0x20]).prefix(while: \.isAlphanumeric)
            return unit.isEmpty ? number : bytes[..<unit.endIndex]
        case .host, .address:
            let marks = self == .host ? "._-*?" : "._-*?:/[]<>"
            var word = bytes.prefix { $0.isAlphanumeric || marks.utf8.contains($0) }
            while let last = word.last, ".:/]".utf8.contains(last) { word = word.dropLast() }
            return word
        }
    }
}

extension UInt8 {
    fileprivate var isDigit: Bool { self >= 0x30 && self <= 0x39 }
    fileprivate var isAlphanumeric: Bool { isDigit || (self | 0x20 >= 0x61 && self | 0x20 <= 0x7A) }
}
