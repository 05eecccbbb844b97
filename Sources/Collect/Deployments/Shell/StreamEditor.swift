/// The substitutions of `sed` with which scripts fill in config files.
///
/// Patterns are limited to characters, `.`, `*`, `?`, anchors and simple classes, and matching has a budget: a script
/// may be hostile.
struct StreamEditor {
    private struct Atom {
        /// Nil for any character.
        let characters: Set<Character>?
        var least = 1
        var most = 1
    }

    private var atoms: [Atom] = []
    private let isAtStart: Bool
    private var isAtEnd = false
    /// Nil deletes the line.
    private let replacement: String?
    private let isGlobal: Bool

    /// Nil for anything but `s/pattern/replacement/` and `/pattern/d`.
    init?(_ script: String, isExtended: Bool) {
        let text = script.trimmed
        let substitutes = text.hasPrefix("s")
        guard text.utf8.count < 1000, let separator = text.dropFirst(substitutes ? 1 : 0).first else { return nil }
        let parts = text.replacing("\\\(separator)", with: "\0").dropFirst(substitutes ? 2 : 1)
            .split(separator: separator, omittingEmptySubsequences: false)
            .map { $0.replacing("\0", with: String(separator)) }
        guard substitutes ? parts.count == 3 && ["", "g"].contains(parts[2]) : parts.count == 2 && parts[1] == "d",
            !parts[0].isEmpty, String(parts[0]).isKnown
        else { return nil }
        replacement = substitutes ? String(parts[1].replacing("\\n", with: "\n").replacing("\\.", with: ".")) : nil
        if replacement?.contains(where: { $0 == "\\" || $0 == "&" }) == true { return nil }
        isGlobal = parts.last == "g"
        isAtStart = parts[0].hasPrefix("^")
        var rest = parts[0].dropFirst(isAtStart ? 1 : 0)
        while var character = rest.popFirst() {
            let isEscaped = character == "\\"
            if isEscaped { character = rest.popFirst() ?? character }
            let isOperator = "+?(){}|".contains(character) ? isEscaped != isExtended : !isEscaped
            switch character {
            case "*" where isOperator, "+" where isOperator, "?" where isOperator:
                guard !atoms.isEmpty else { return nil }
                atoms[atoms.count - 1].least = character == "+" ? 1 : 0
                atoms[atoms.count - 1].most = character == "?" ? 1 : .max
            case "." where isOperator: atoms.append(Atom(characters: nil))
            case "$" where isOperator && rest.isEmpty: isAtEnd = true
            case "s" where isEscaped: atoms.append(Atom(characters: [" ", "\t"]))
            case "[" where isOperator:
                guard rest.hasPrefix("0-9]") else { return nil }
                rest = rest.dropFirst(4)
                atoms.append(Atom(characters: Set("0123456789")))
            default:
                if isOperator && "(){}|".contains(character) || isEscaped && character.isLetter { return nil }
                atoms.append(Atom(characters: [character]))
            }
        }
    }

    /// The lines that one line becomes.
    func edit(_ line: SourceText) -> [SourceText] {
        // Most lines of a stock file are comments that nothing matches.
        if let first = atoms.first, first.least > 0, let set = first.characters,
            !line.text.contains(where: set.contains)
        {
            return [line]
        }
        let text = Array(line.text)
        var budget = 5000
        var result = ""
        var (start, isChanged) = (0, false)
        while start <= text.count {
            let mayMatch = (isGlobal || !isChanged) && (!isAtStart || start == 0)
            if mayMatch, let end = match(0, text: text, start: start, budget: &budget) {
                guard let replacement else { return [] }
                result += replacement
                isChanged = true
                if end == text.count { break }
                if end > start {
                    start = end
                    continue
                }
            }
            if start < text.count { result.append(text[start]) }
            start += 1
        }
        guard budget > 0, result.utf8.count < 1 << 14 else { return [SourceText(.unknown, at: line.place)] }
        return isChanged ? SourceText.lines(result, from: line.place, isVerbatim: false) : [line]
    }

    private func match(_ index: Int, text: [Character], start: Int, budget: inout Int) -> Int? {
        budget -= 1
        guard budget > 0, index < 200 else { return nil }
        guard index < atoms.count else { return isAtEnd && start < text.count ? nil : start }
        let atom = atoms[index]
        var count = text[start...].prefix(atom.most).prefix { atom.characters?.contains($0) ?? true }.count
        while count >= atom.least, budget > 0 {
            if let end = match(index + 1, text: text, start: start + count, budget: &budget) { return end }
            count -= 1
        }
        return nil
    }
}
