import UserText

/// Quotes words for a shell.
package enum ShellWord {
    /// A word of a printed command; one with a control character is written as `$'a\x0ab'`, so that it can be pasted.
    package static func quoted(_ word: String) -> String {
        if !word.isEmpty, word.unicodeScalars.allSatisfy(isPlain) { return word }
        guard word.unicodeScalars.contains(where: \.isUnprintable) else { return literal(word) }
        let escaped = word.escaping { scalar in
            guard scalar.isUnprintable || "\\'!".unicodeScalars.contains(scalar) else { return nil }
            return scalar.utf8.map { ($0 < 16 ? "\\x0" : "\\x") + String($0, radix: 16) }.joined()
        }
        return "$'\(escaped)'"
    }

    /// A word in single quotes, which any shell reads; for scripts that rcdoctor runs itself.
    package static func literal(_ word: String) -> String { "'" + word.escaping { $0 == "'" ? #"'\''"# : nil } + "'" }

    private static func isPlain(_ scalar: Unicode.Scalar) -> Bool {
        switch scalar {
        case "a"..."z", "A"..."Z", "0"..."9": true
        default: "-_./:@%+=[],".unicodeScalars.contains(scalar)
        }
    }
}
