/// One rule's translated texts; query results and commands are not translated.
package struct RuleTexts: Sendable, Hashable {
    package var title: String
    package var message: String
    package var impact: String
    /// Nil if not translated yet.
    package var explain: String?
    /// A text for each item of the rule's `fix`, in their order: its title, or its advice.
    package var fixes: [String]
    /// Translations of the query's text values, keyed by the English text.
    package var words: [String: String]

    package init(
        title: String,
        message: String,
        impact: String,
        explain: String? = nil,
        fixes: [String],
        words: [String: String] = [:]
    ) {
        self.title = title
        self.message = message
        self.impact = impact
        self.explain = explain
        self.fixes = fixes
        self.words = words
    }
}

/// A file of texts as read: `rules/<area>/texts.zh.yaml` holds those of all rules of its area.
package struct RuleTextsFile: Sendable {
    package let language: Language
    /// By the rule's name, without its area.
    package let texts: [String: RuleTexts]
    package let source: RuleSource
}

extension Rule {
    /// The rule with its words in another language.
    package func translated(by texts: RuleTexts, into language: Language) -> Rule {
        var rule = self
        rule.language = language
        rule.title = texts.title
        rule.message = texts.message
        rule.impact = texts.impact
        rule.explain = texts.explain ?? explain
        rule.words = texts.words
        for (index, words) in texts.fixes.enumerated() where rule.fixes.indices.contains(index) {
            rule.fixes[index] = rule.fixes[index].translated(words)
        }
        return rule
    }
}

extension RuleFix {
    /// The text to translate: advice, or the title of a step.
    package var words: String {
        switch self {
        case .advice(let text): text
        case .procedure(_, let title, _): title
        case .command(let command): command.title
        }
    }

    fileprivate func translated(_ words: String) -> RuleFix {
        switch self {
        case .advice(let text): return .advice(CommandBlocks.filled(words, from: text))
        case .procedure(let name, _, let risk): return .procedure(name: name, title: words, risk: risk)
        case .command(var command):
            command.title = words
            return .command(command)
        }
    }
}
