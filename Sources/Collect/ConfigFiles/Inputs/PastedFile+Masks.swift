import ClusterModel

extension PastedFile {
    private static let mask = "<masked>"

    /// The content for a temporary copy: with the line numbers of the pasted text, and with one spelling for all masks.
    var contents: String {
        String(repeating: "\n", count: range.lowerBound) + unmaskedText.filled(with: Self.mask) + "\n"
    }

    /// Whether the author has replaced a password, a hash or an address with something like `***` or `x.x.x.x`.
    var hasMasks: Bool { !unmaskedText.isKnown }

    private var unmaskedText: PartialText {
        guard hasDirectives else { return PartialText(text.reveal()) }
        return text.reveal().split(separator: "\n", omittingEmptySubsequences: false)
            .map { Self.markingMasks(in: String($0)) }.joined(separator: "\n")
    }

    /// The line with each masked value as an unknown part; empty for a comment.
    static func markingMasks(in line: String) -> PartialText {
        guard !line.hasPrefix("#") else { return "" }
        let joined = line.contains("<") ? line.replacing(/<[\w .-]{1,40}>/, with: mask) : line
        let words = joined.split(whereSeparator: \.isWhitespace)
        let marked = words.enumerated().map { index, word -> PartialText in
            if words[0] == "user" {
                if index > 1, isMaskedPassword(word) { return ">\(.unknown)" }
            } else if index > 0, Placeholder.isMask(word) {
                return .unknown
            }
            return PartialText(String(word))
        }
        return marked.allSatisfy(\.isKnown) ? PartialText(line) : marked.joined(separator: " ")
    }

    private static func isMaskedPassword(_ rule: Substring) -> Bool {
        guard let first = rule.first, !"~&%+-(".contains(first) else { return false }
        return Placeholder.isMask(rule) || "#>".contains(first) && Placeholder.isMask(rule.dropFirst())
    }
}
