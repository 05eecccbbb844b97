import UserText

/// Escapes server text for Markdown: it can neither format nor link nor embed.
enum Markdown {
    /// Escapes every character that Markdown (CommonMark, with GitHub's tables) gives a meaning.
    static func escaped(_ text: String) -> String {
        text.printableLines.escaping {
            "\\`*_{}[]<>#|~!&".unicodeScalars.contains($0) ? "\\\($0)" : $0 == "\n" ? " " : nil
        }
    }

    /// A fenced block; the fence is longer than any run of backticks inside.
    static func code(_ text: String) -> String {
        var longest = 0
        var run = 0
        for scalar in text.unicodeScalars {
            run = scalar == "`" ? run + 1 : 0
            longest = max(longest, run)
        }
        let fence = String(repeating: "`", count: max(3, longest + 1))
        return "\(fence)\n\(text.printableLines)\n\(fence)"
    }
}
