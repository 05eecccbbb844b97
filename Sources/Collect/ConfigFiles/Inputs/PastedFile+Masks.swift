import ClusterModel

extension PastedFile {
    /// The content for a temporary copy: with the line numbers of the pasted text, and masked values marked as unknown.
    var contents: String {
        String(repeating: "\n", count: range.lowerBound) + unmaskedText + "\n"
    }

    /// Whether the author has replaced a password, a hash or an address with something like `***` or `x.x.x.x`.
    var hasMasks: Bool { !unmaskedText.isKnown }

    private var unmaskedText: String {
        guard hasDirectives else { return text.reveal() }
        return text.reveal().split(separator: "\n", omittingEmptySubsequences: false).map(Self.markingMasks)
            .joined(separator: "\n")
    }

    private static func markingMasks(in line: Substring) -> String {
        guard !line.hasPrefix("#") else { return "" }
        let joined = line.contains("<") ? String(line).replacing(/<[\w .-]{1,40}>/, with: "<masked>") : String(line)
        let words = joined.split(whereSeparator: \.isWhitespace)
        let marked = words.enumerated().map { index, word -> Substring in
            guard words[0] == "user" else {
                return index > 0 && Placeholder.isMask(word) ? Substring(String.unknown) : word
            }
            let isPassword = word.first.map("#>".contains) == true && Placeholder.isMask(word.dropFirst())
            let isRule = word.first.map("~&%+-(".contains) == true
            return index > 1 && !isRule && (isPassword || Placeholder.isMask(word))
                ? Substring(">" + String.unknown) : word
        }
        return marked == words ? String(line) : marked.joined(separator: " ")
    }
}
