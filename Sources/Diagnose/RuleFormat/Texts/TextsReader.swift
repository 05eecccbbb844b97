import UserText

/// Reads a file of texts: a mapping of rule names to title, message, impact, explain and fix.
package enum TextsReader {
    private static let caseKeys = ["title", "message", "cause", "rests_on", "impact", "fix"]
    private static let keys = caseKeys + ["explain", "words", "evidence", "cases"]

    /// - Parameter file: the file name used in messages; it determines the language.
    /// - Throws: `InvalidRulesError`, all of them at once.
    package static func read(_ text: String, file: String) throws(InvalidRulesError) -> RuleTextsFile {
        let context = YAMLContext(file: file, text: text)
        guard let root = RuleReader.compose(text, in: context) else {
            throw InvalidRulesError(problems: context.problems)
        }
        guard let pairs = root.mapping, let code = RuleFileKind.languageCode(ofTexts: file) else {
            context.report("expected a mapping of rule names to texts", at: root)
            throw InvalidRulesError(problems: context.problems)
        }
        var texts: [String: RuleTexts] = [:]
        for (key, value) in pairs {
            let name = context.string(key, key: "name")
            guard let map = YAMLMapping(value, context: context, path: name, known: keys) else { continue }
            context.recordPosition(name, for: key)
            if texts[name] != nil { context.report("the rule '\(name)' appears twice", at: key) }
            texts[name] = self.texts(map)
        }
        guard context.problems.isEmpty else { throw InvalidRulesError(problems: context.problems) }
        return RuleTextsFile(languageCode: code, texts: texts, source: context.source)
    }

    private static func texts(_ map: YAMLMapping) -> RuleTexts {
        var result = RuleTexts()
        for (name, value) in map.named("cases") {
            result.cases[name] = YAMLMapping(
                value,
                context: map.context,
                path: map.path("cases.\(name)"),
                known: caseKeys
            ).map(
                texts
            )
        }
        result.title = map.optionalString("title")
        result.message = map.optionalString("message")
        result.cause = map.optionalString("cause")
        result.restsOn = map.optionalString("rests_on")
        result.impact = map.optionalString("impact")
        result.explain = map.optionalString("explain")
        result.fixes = map.strings("fix")
        result.words = RuleReader.words(map)
        if let evidence = map.node("evidence"), evidence.mapping == nil {
            map.context.report("'evidence' must be a mapping of English texts to translations", at: evidence)
        }
        for (key, value) in map.node("evidence")?.mapping ?? [] {
            let english = map.context.string(key, key: "evidence")
            map.context.recordPosition(map.path("evidence.\(english)"), for: value)
            result.evidence[english] = map.context.string(value, key: "evidence")
        }
        return result
    }
}
