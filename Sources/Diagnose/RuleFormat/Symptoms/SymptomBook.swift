import UserText

/// Symptoms, candidates and libraries, each by its name: the files below `rules/why`.
package struct SymptomBook: Sendable {
    /// The kind of a file, determined by its path.
    package enum Part: String, Sendable, Hashable {
        case symptoms, candidates, libraries, texts

        /// Nil for a file that is not in one of these places.
        package init?(path: String) {
            let steps = Array(path.split(separator: "/").suffix(3))
            if steps.suffix(2) == ["why", "texts.zh.yaml"] {
                self = .texts
            } else if steps.count == 3, steps[0] == "why", let part = Part(rawValue: String(steps[1])) {
                self = part
            } else {
                return nil
            }
        }
    }

    package private(set) var symptoms: [String: Symptom] = [:]
    package private(set) var candidates: [String: Candidate] = [:]
    package private(set) var libraries: [String: ClientLibrary] = [:]
    /// Later files replace the texts of earlier ones.
    package private(set) var translations: [RuleTextsFile] = []

    package init() {}

    /// Parses a file and adds its entries, replacing any with the same names.
    ///
    /// - Throws: `InvalidRulesError` with every problem in the file; nothing is added in that case.
    package mutating func add(_ text: String, file: String) throws(InvalidRulesError) {
        if Part(path: file) == .texts { return translations.append(try TextsReader.read(text, file: file)) }
        let context = YAMLContext(file: file, text: text)
        let name = String((file.split(separator: "/").last ?? "").dropLast(".yaml".count))
        var book = self
        if let root = RuleReader.compose(text, in: context), let part = Part(path: file) {
            switch part {
            case .symptoms: book.symptoms[name] = Self.symptom(name, node: root, in: context)
            case .libraries: book.libraries[name] = Self.library(name, node: root, in: context)
            case .candidates:
                for (name, node) in Self.entries(root, in: context) {
                    book.candidates[name] = Self.candidate(name, node: node, in: context)
                }
            case .texts: break
            }
        }
        guard context.problems.isEmpty else { throw InvalidRulesError(problems: context.problems) }
        self = book
    }

    package func title(of symptom: Symptom, in languageCode: String) -> String {
        texts(of: "symptoms/\(symptom.name)", in: languageCode)?.title ?? symptom.title
    }

    /// The candidate with its texts in this language, as far as they are translated.
    package func candidate(_ name: String, in languageCode: String) -> Candidate? {
        guard var candidate = candidates[name] else { return nil }
        guard let texts = texts(of: "candidates/\(name)", in: languageCode) else { return candidate }
        let lists = texts.translate(candidate.advice).map {
            if case .advice(let steps) = $0 { steps } else { [AdviceStep]() }
        }
        candidate.title = texts.title ?? candidate.title
        (candidate.check, candidate.remainingCheck, candidate.fix) = (lists[0], lists[1], lists[2])
        return candidate
    }

    /// The symptoms and candidates in the directory of a translation, as rules that have only their texts.
    package func originals(of translation: RuleTextsFile) -> [String: Rule] {
        let directory = translation.source.file.dropLast("texts.zh.yaml".count)
        let all =
            symptoms.values.map { ("symptoms/\($0.name)", $0.title, [RuleFix](), $0.source) }
            + candidates.values.map { ("candidates/\($0.name)", $0.title, $0.advice, $0.source) }
        return all.reduce(into: [:]) { rules, entry in
            guard entry.3.file.hasPrefix(directory) || translation.texts[entry.0] != nil else { return }
            var parts = RuleCase(entry.0)
            (parts.title, parts.fixes) = (entry.1, entry.2)
            rules[entry.0] = Rule(id: entry.0, parts: parts)
        }
    }

    private func texts(of name: String, in languageCode: String) -> RuleTexts? {
        translations.last { $0.languageCode == languageCode && $0.texts[name] != nil }?.texts[name]
    }

    private static func entries(_ node: YAMLNode?, in context: YAMLContext) -> [(name: String, value: YAMLNode)] {
        guard let node else { return [] }
        if node.mapping == nil { context.report("expected a mapping of names", at: node) }
        return (node.mapping ?? []).map { (context.string($0.key, key: "name"), $0.value) }
    }

    private static func symptom(_ name: String, node: YAMLNode, in context: YAMLContext) -> Symptom? {
        let known = [
            "title", "kind", "error", "texts", "words", "tells", "candidates", "proves", "settings", "ping", "measure",
            "examples", "symptom_of",
        ]
        guard let map = YAMLMapping(node, context: context, known: known) else { return nil }
        for key in ["candidates", "examples"] { _ = map.required(key) }
        return Symptom(
            name: name,
            title: map.string("title"),
            kind: map.choice("kind", type: Symptom.Kind.self) ?? .complaint,
            error: map.optionalString("error"),
            messagePatterns: map.strings("texts"),
            keywords: map.strings("words"),
            detailPatterns: map.strings("tells"),
            candidates: map.strings("candidates"),
            impliedCandidates: map.strings("proves"),
            symptomOf: map.strings("symptom_of"),
            settings: map.strings("settings"),
            pingMilliseconds: map.milliseconds("ping").map { min(max($0, 0), 60_000) },
            measures: map.node("measure") == nil ? nil : map.choice("measure", type: Symptom.Measurement.self),
            examples: map.strings("examples"),
            source: context.source
        )
    }

    private static func candidate(_ name: String, node: YAMLNode, in context: YAMLContext) -> Candidate? {
        let known = [
            "title", "confirmed_by", "suggested_by", "visible", "about_address", "about_role", "for", "check",
            "remaining_check", "fix", "options",
        ]
        guard let map = YAMLMapping(node, context: context, path: name, known: known) else { return nil }
        let visibility = map.node("visible") == nil ? nil : map.choice("visible", type: Candidate.Visibility.self)
        if visibility != .whileMeasured { _ = map.required("check") }
        return Candidate(
            name: name,
            title: map.string("title"),
            confirmedBy: RuleReader.each("confirmed_by", in: map, read: selector),
            suggestedBy: RuleReader.each("suggested_by", in: map, read: selector),
            visibility: visibility,
            isAboutAddress: map.flag("about_address") ?? false,
            aboutRole: map.node("about_role") == nil ? nil : map.choice("about_role", type: Candidate.Role.self),
            topology: map.node("for") == nil ? nil : map.choice("for", type: Topology.self),
            check: RuleReader.advice("check", in: map) ?? [],
            remainingCheck: RuleReader.advice("remaining_check", in: map) ?? [],
            fix: RuleReader.advice("fix", in: map) ?? [],
            options: map.strings("options"),
            source: context.source
        )
    }

    private static func selector(_ node: YAMLNode, path: String, in context: YAMLContext) -> RuleSelector? {
        context.recordPosition(path, for: node)
        if let selector = node.scalar.flatMap({ RuleSelector($0.string) }) { return selector }
        context.report("expected RULE or 'RULE COLUMN=VALUE'; a query belongs in a rule", at: node)
        return nil
    }

    private static func library(_ name: String, node: YAMLNode, in context: YAMLContext) -> ClientLibrary? {
        let known = ["title", "tested", "signs", "messages", "tells", "starts_with", "options"]
        guard let map = YAMLMapping(node, context: context, known: known) else { return nil }
        let symptoms = entries(map.node("messages"), in: context).map { $0.name }
        let messages = map.node("messages").flatMap {
            YAMLMapping($0, context: context, path: "messages", known: symptoms)
        }
        let options = map.named("options").map { ($0.name, context.string($0.value, key: "options")) }
        return ClientLibrary(
            name: name,
            title: map.string("title"),
            testedVersion: map.optionalString("tested"),
            identifyingPatterns: map.strings("signs"),
            messages: Dictionary(symptoms.map { ($0, messages?.strings($0) ?? []) }) { $1 },
            detailPatterns: map.strings("tells"),
            startupCommands: map.strings("starts_with"),
            options: Dictionary(options) { $1 },
            source: context.source
        )
    }
}
