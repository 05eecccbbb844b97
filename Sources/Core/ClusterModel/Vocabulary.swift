import Glibc

/// Words that identify nobody, because they are part of rcdoctor, the servers or the operating system.
package struct Vocabulary: Sendable {
    private let words: Set<String>

    /// The words of known log messages, settings, commands and system errors, and those of further public texts.
    package init(adding texts: [String] = []) {
        let systemErrors = (1...EHWPOISON).map { String(cString: strerror($0)) }
        let sources = [
            texts, systemErrors, LogPatterns.wordings, LogEventKind.allCases.map(\.meaning),
            Array(KnownDirectives.names), [SettingTable.values, ServerCommand.table],
        ]
        let all = sources.joined().flatMap { text in
            text.lowercased().split { !$0.isLetter && !$0.isNumber }
        }
        words = Set(all.filter { $0.first?.isLetter == true }.map(String.init))
    }

    /// Ignores case.
    package func contains(_ word: some StringProtocol) -> Bool { words.contains(word.lowercased()) }
}
