package import Localization

/// The translated texts of one rule or case, nil where it has none; query results and commands are not translated.
package struct RuleTexts: Sendable, Hashable {
    package var title: String?
    package var message: String?
    package var cause: String?
    package var impact: String?
    package var explain: String?
    /// A text for each item of `fix`, in their order: its title, or its advice.
    package var fixes: [String] = []
    /// By column and code, as in `Rule.words`.
    package var words: [String: [String: String]] = [:]
    package var cases: [String: RuleTexts] = [:]

    package init() {}

    fileprivate func translate(_ originals: [RuleFix]) -> [RuleFix] {
        originals.enumerated().map { fixes.indices.contains($0) ? $1.translated(fixes[$0]) : $1 }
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
    /// Returns the rule with translated texts; those without a translation are kept.
    package func translated(by texts: RuleTexts, into language: Language) -> Rule {
        var rule = self
        rule.language = language
        rule.title = texts.title ?? title
        rule.message = texts.message ?? message
        rule.cause = texts.cause ?? cause
        rule.impact = texts.impact ?? impact
        rule.explain = texts.explain ?? explain
        rule.words.merge(texts.words) { $0.merging($1) { $1 } }
        rule.fixes = texts.translate(fixes)
        for (index, original) in cases.enumerated() {
            guard let texts = texts.cases[original.name] else { continue }
            rule.cases[index].title = texts.title ?? original.title
            rule.cases[index].message = texts.message ?? original.message
            rule.cases[index].cause = texts.cause ?? original.cause
            rule.cases[index].impact = texts.impact ?? original.impact
            rule.cases[index].fixes = original.fixes.map(texts.translate)
        }
        return rule
    }
}

extension RuleFix {
    /// The text to translate: advice, or the title of a step.
    package var translatableText: String {
        switch self {
        case .advice(let text): text
        case .procedure(_, let title, _): title
        case .command(let command): command.title
        }
    }

    fileprivate func translated(_ translation: String) -> RuleFix {
        switch self {
        case .advice(let text): return .advice(CommandBlocks.filled(translation, from: text))
        case .procedure(let name, _, let risk): return .procedure(name: name, title: translation, risk: risk)
        case .command(var command):
            command.title = translation
            return .command(command)
        }
    }
}
