/// A report language.
package enum Language: String, Sendable, Hashable, CaseIterable {
    case english = "en"
    /// Simplified Chinese.
    case chinese = "zh"

    /// The language of this run, for errors and prompts that arise far from the options of a command.
    @TaskLocal package static var current = Language.english

    /// One of two wordings of the same thing; neither can be forgotten.
    package func either(_ english: @autoclosure () -> String, _ chinese: @autoclosure () -> String) -> String {
        switch self {
        case .english: english()
        case .chinese: chinese()
        }
    }

    /// Takes a language tag or the name of a locale: `zh`, `zh-CN`, `en_US.UTF-8`.
    package init?(tag: String) {
        self.init(rawValue: String(tag.lowercased().prefix { !"-_.@".contains($0) }))
    }

    /// The language of the locale.
    ///
    /// A locale that is not UTF-8 gets English, which every terminal can show.
    package static func detect(_ environment: [String: String]) -> Language {
        let locale =
            ["LC_ALL", "LC_MESSAGES", "LANG"].compactMap { environment[$0] }.first { !$0.isEmpty }?.lowercased() ?? ""
        let isUTF8 = locale.replacing("-", with: "").contains("utf8")
        return isUTF8 ? Language(tag: locale) ?? .english : .english
    }
}
