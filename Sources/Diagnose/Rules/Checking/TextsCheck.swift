package import RuleFormat
import UserText

/// Checks a translation file against its rules for missing texts, unknown texts and mismatched placeholders.
package struct TextsCheck {
    private let file: RuleTextsFile
    private var problems: [RuleFileError] = []

    /// - Parameters:
    ///   - rules: the readable rules of the file's area, by their name.
    ///   - unreadable: names of rules that can't be read; their texts are not checked.
    package static func problems(
        _ file: RuleTextsFile,
        rules: [String: Rule],
        unreadable: Set<String> = []
    ) -> [RuleFileError] {
        var check = TextsCheck(file: file)
        for name in file.texts.keys.sorted() where !unreadable.contains(name) { check.checkRule(name, rules: rules) }
        for name in rules.keys.sorted() where file.texts[name] == nil {
            check.report(name, message: "the rule '\(name)' has no texts in this language")
        }
        return check.problems.sorted { ($0.line, $0.column) < ($1.line, $1.column) }
    }

    private init(file: RuleTextsFile) {
        self.file = file
    }

    private mutating func report(_ path: String, message: String) {
        problems.append(file.source.problem(path, message: message))
    }

    private mutating func checkRule(_ name: String, rules: [String: Rule]) {
        guard let texts = file.texts[name] else { return }
        guard let rule = rules[name] else {
            let hint = didYouMean(name, among: rules.keys).map { ", did you mean '\($0)'?" } ?? ""
            return report(name, message: "there is no rule '\(name)' in this area\(hint)")
        }
        var own = RuleCase(name)
        own.title = rule.title
        own.cause = rule.cause
        own.restsOn = rule.restsOn
        own.fixes = rule.fixes
        own.message = rule.message.isEmpty ? nil : rule.message
        own.impact = rule.impact.isEmpty ? nil : rule.impact
        compare(texts, original: own, name: name)
        for original in rule.cases {
            compare(
                texts.cases[original.name] ?? RuleTexts(),
                original: original,
                name: "\(name).cases.\(original.name)"
            )
        }
        for unknown in Set(texts.cases.keys).subtracting(rule.cases.map(\.name)).sorted() {
            report("\(name).cases.\(unknown)", message: "the rule has no case '\(unknown)'")
        }
        checkEvidence(texts.evidence, of: rule, name: name)
        for column in Set(texts.words.keys).union(rule.words.keys).sorted() {
            let here = texts.words[column] ?? [:]
            let there = rule.words[column] ?? [:]
            for code in Set(here.keys).union(there.keys).sorted() {
                compare(here[code], original: there[code], path: "\(name).words.\(column).\(code)")
            }
        }
    }

    /// Evidence may quote a server, so not all of it needs a translation.
    private mutating func checkEvidence(_ translations: [String: String], of rule: Rule, name: String) {
        let templates = (rule.evidence + rule.cases.flatMap { $0.evidence ?? [] }).flatMap { item -> [String] in
            if case .text(let source, let text) = item { [source, text] } else { [] }
        }
        let isWordedByQuery = templates.contains { $0.wholeMatch(of: /\{\w+\}/) != nil }
        for (english, translation) in translations.sorted(by: <) {
            let isInRule = isWordedByQuery || templates.contains(english)
            compare(translation, original: isInRule ? english : nil, path: "\(name).evidence.\(english)")
        }
    }

    private mutating func compare(_ texts: RuleTexts, original: RuleCase, name: String) {
        compare(texts.title, original: original.title, path: "\(name).title")
        compare(texts.message, original: original.message, path: "\(name).message")
        compare(texts.cause, original: original.cause, path: "\(name).cause")
        compare(texts.restsOn, original: original.restsOn, path: "\(name).rests_on")
        compare(texts.impact, original: original.impact, path: "\(name).impact")
        let fixes = original.fixes?.flatMap(\.texts) ?? []
        guard texts.fixes.count == fixes.count else {
            return report(
                "\(name).fix",
                message: "'\(name)' has \(fixes.count) texts under fix, and \(texts.fixes.count) are translated"
            )
        }
        for (index, text) in fixes.enumerated() {
            compare(texts.fixes[index], original: text, path: "\(name).fix.\(index)")
        }
    }

    /// Requires the same columns and formatters as in the original, except that `plural` becomes `number`.
    private mutating func compare(_ translation: String?, original: String?, path: String) {
        guard let original else {
            return translation == nil ? () : report(path, message: "the rule has no text for '\(path)'")
        }
        guard let translation else { return report(path, message: "'\(path)' is not translated") }
        if translation.allSatisfy(\.isWhitespace), !original.allSatisfy(\.isWhitespace) {
            return report(path, message: "the text is empty")
        }
        let parsed: Template
        do throws(TemplateError) {
            parsed = try Template(translation)
        } catch {
            return report(path, message: error.description)
        }
        // A rule that can't be parsed is reported elsewhere.
        guard let model = try? Template(original) else { return }
        let here = Set(parsed.columns)
        let there = Set(model.columns)
        for column in there.subtracting(here).sorted() {
            report(path, message: "the translation lacks the placeholder {\(column)}")
        }
        for column in here.subtracting(there).sorted() {
            report(path, message: "{\(column)} is not in the English text")
        }
        for placeholder in parsed.placeholders where there.contains(placeholder.column) {
            let usual = model.placeholders.filter { $0.column == placeholder.column }.map(\.formatter)
            let isCount = usual.contains { if case .plural = $0 { true } else { false } }
            if case .plural = placeholder.formatter {
                report(path, message: "plural inflects English words; write {\(placeholder.column):number}")
            } else if !usual.contains(placeholder.formatter), !(isCount && placeholder.formatter == .number) {
                report(path, message: "{\(placeholder.column)} is formatted differently in the English text")
            }
        }
    }
}
