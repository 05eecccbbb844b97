/// The translated texts of one rule or case, nil where it has none; query results and commands are not translated.
package struct RuleTexts: Sendable, Hashable {
    package var title: String?
    package var message: String?
    package var cause: String?
    package var restsOn: String?
    package var impact: String?
    package var explain: String?
    /// The titles and the texts of advice under `fix`, in their order.
    package var fixes: [String] = []
    /// By column and code, as in `Rule.words`.
    package var words: [String: [String: String]] = [:]
    /// As in `Rule.evidenceTranslations`.
    package var evidence: [String: String] = [:]
    package var cases: [String: RuleTexts] = [:]

    package init() {}

    func translate(_ originals: [RuleFix]) -> [RuleFix] {
        // If the number of texts differs, a sentence could end up beside the wrong command.
        guard fixes.count == originals.flatMap(\.texts).count else { return originals }
        var rest = fixes[...]
        return originals.map { $0.translated(taking: &rest) }
    }
}

/// A file of texts as read: `rules/<area>/texts.zh.yaml` holds those of all rules of its area.
package struct RuleTextsFile: Sendable {
    package let languageCode: String
    /// By the rule's name, without its area.
    package let texts: [String: RuleTexts]
    package let source: RuleSource
}

extension Rule {
    /// Returns the rule with translated texts; those without a translation are kept.
    package func translated(by texts: RuleTexts, languageCode: String) -> Rule {
        var rule = self
        rule.languageCode = languageCode
        rule.title = texts.title ?? title
        rule.message = texts.message ?? message
        rule.cause = texts.cause ?? cause
        rule.restsOn = texts.restsOn ?? restsOn
        rule.impact = texts.impact ?? impact
        rule.explain = texts.explain ?? explain
        rule.words.merge(texts.words) { $0.merging($1) { $1 } }
        rule.fixes = texts.translate(fixes)
        rule.evidenceTranslations = texts.evidence
        for (index, original) in cases.enumerated() {
            guard let texts = texts.cases[original.name] else { continue }
            rule.cases[index].title = texts.title ?? original.title
            rule.cases[index].message = texts.message ?? original.message
            rule.cases[index].cause = texts.cause ?? original.cause
            rule.cases[index].restsOn = texts.restsOn ?? original.restsOn
            rule.cases[index].impact = texts.impact ?? original.impact
            rule.cases[index].fixes = original.fixes.map(texts.translate)
        }
        return rule
    }
}

extension RuleFix {
    /// The title of a repair, or the texts of advice.
    package var texts: [String] {
        switch self {
        case .advice(let steps): steps.map(\.text).filter { !$0.isEmpty }
        case .procedure(_, let title, _): [title]
        case .command(let command): [command.title]
        }
    }

    fileprivate func translated(taking texts: inout ArraySlice<String>) -> RuleFix {
        switch self {
        case .advice(var steps):
            for index in steps.indices where !steps[index].text.isEmpty {
                steps[index].text = texts.removeFirst()
            }
            return .advice(steps)
        case .procedure(let name, _, let risk): return .procedure(name: name, title: texts.removeFirst(), risk: risk)
        case .command(var command):
            command.title = texts.removeFirst()
            return .command(command)
        }
    }
}
