extension ConfigFile {
    /// What the facts have in place of the text of such a line.
    package static let proseCode = "prose"
    private static let sentenceEnds: Set<Character> = [".", "!", "?", "。", "！", "？"]
    /// The least number of words, or of Chinese characters, in a sentence.
    private static let shortestSentence = 4

    /// Whether a line is plainly a sentence, such as an explanation that was pasted with a tutorial's settings.
    ///
    /// A sentence that begins like a directive counts only if another line sets that directive. Otherwise the line may
    /// be meant to set it, and the server must not start without that setting.
    package func isProse(_ line: ConfigDirective) -> Bool {
        guard !KnownDirectives.contains(line.name) else { return false }
        let words = [line.name] + line.arguments
        let plainWords = words.count { $0.dropLast().allSatisfy(\.isLetter) && $0.first?.isLetter == true }
        let ideographs = words.joined().unicodeScalars.count(where: \.properties.isIdeographic)
        guard max(plainWords, ideographs) >= Self.shortestSentence else { return false }
        let start = String(line.name.prefix { $0.isASCII && ($0.isLetter || $0.isNumber || "-_".contains($0)) })
        if KnownDirectives.contains(start) { return !directives(named: start).isEmpty }
        let mayBeDirective =
            start.contains { "-_".contains($0) } || line.name.dropFirst(start.count).hasPrefix(".")
            || [start, line.name].contains {
                $0.count > Self.shortestSentence && KnownDirectives.nearest(to: $0) != nil
            }
        return !mayBeDirective && words.last?.last.map(Self.sentenceEnds.contains) == true
    }
}
