/// Quotes words for pasting into a shell.
package enum ShellWord {
    package static func quoted(_ word: String) -> String {
        let isPlain = word.allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber || "-_./:@%+=[],".contains($0)) }
        if isPlain, !word.isEmpty { return word }
        // A quote with a combining mark is another Character, but still a quote to the shell.
        return "'" + word.unicodeScalars.map { $0 == "'" ? #"'\''"# : String($0) }.joined() + "'"
    }
}
