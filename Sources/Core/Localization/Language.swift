/// A report language.
package enum Language: String, Sendable, Hashable, CaseIterable {
    case english = "en"
    /// Simplified Chinese.
    case chinese = "zh"

    /// The language of this run, for errors and prompts that arise far from the options of a command.
    @TaskLocal package static var current = Language.english

    /// The message in this language, or in English if the catalogue lacks it.
    package func localized(_ message: Message) -> String {
        guard self == .chinese, let translation = Catalogue.chinese[message.key] else { return message.english }
        return message.fill(translation)
    }

    /// Joins the parts of a sentence with commas.
    package func list(_ parts: [String]) -> String { parts.joined(separator: localized(", ")) }

    package func addingFullStop(to sentence: String) -> String { localized("\(sentence).") }

    /// Joins sentences to a paragraph, and leaves out empty ones.
    package func sentences(_ parts: [String]) -> String {
        parts.filter { !$0.isEmpty }.joined(separator: localized(" "))
    }

    /// Joins names; Chinese uses the enumeration comma for them.
    package func names(_ names: [some CustomStringConvertible]) -> String {
        names.map(\.description).joined(separator: localized(", \(hint: "names")"))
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
