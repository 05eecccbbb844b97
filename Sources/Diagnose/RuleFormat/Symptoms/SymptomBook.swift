import UserText

/// Symptoms, candidates, libraries and notes, each by its name: the files below `rules/why`.
package struct SymptomBook: Sendable {
    /// The kind of a file, determined by its path.
    package enum Part: String, Sendable, Hashable {
        case symptoms, candidates, libraries, observations, gaps

        /// Nil for a file that is not in one of these places.
        package init?(path: String) {
            let steps = Array(path.split(separator: "/").suffix(3))
            let file = steps.suffix(2).joined(separator: "/")
            if let part = [Self.observations, .gaps].first(where: { file == "why/\($0.rawValue).yaml" }) {
                self = part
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
    /// The entries of observations.yaml and gaps.yaml, in the order in which they were added.
    package private(set) var notes: [NoteQuery] = []

    package init() {}

    /// Parses a file and adds its entries, replacing any with the same names.
    ///
    /// - Throws: `InvalidRulesError` with every problem in the file; nothing is added in that case.
    package mutating func add(_ text: String, file: String) throws(InvalidRulesError) {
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
            case .observations, .gaps:
                for (name, node) in Self.entries(root, in: context) {
                    book.notes.removeAll { $0.part == part && $0.name == name }
                    if let note = Self.note(name, part: part, node: node, in: context) { book.notes.append(note) }
                }
            }
        }
        guard context.problems.isEmpty else { throw InvalidRulesError(problems: context.problems) }
        self = book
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
        _ = map.required("candidates")
        return Symptom(
            name: name,
            title: wording(map.required("title"), path: map.path("title"), in: context) ?? Wording(),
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
            "title", "confirmed_by", "suggested_by", "ruled_out_by", "about_address", "about_role", "check", "fix",
            "summary", "options", "for", "remaining_check", "measured", "unlikely_if",
        ]
        guard let map = YAMLMapping(node, context: context, path: name, known: known) else { return nil }
        _ = map.required("check")
        return Candidate(
            name: name,
            title: wording(map.required("title"), path: map.path("title"), in: context) ?? Wording(),
            confirmedBy: RuleReader.each("confirmed_by", in: map, read: proof),
            suggestedBy: RuleReader.each("suggested_by", in: map, read: proof),
            ruledOutBy: RuleReader.each("ruled_out_by", in: map, read: proof),
            unlikelyIf: RuleReader.each("unlikely_if", in: map, read: proof),
            isAboutAddress: map.flag("about_address") ?? false,
            isMeasured: map.flag("measured") ?? (map.node("summary") != nil),
            aboutRole: map.node("about_role") == nil ? nil : map.choice("about_role", type: Candidate.Role.self),
            topology: map.node("for") == nil ? nil : map.choice("for", type: Topology.self),
            check: RuleReader.advice("check", in: map) ?? [],
            remainingCheck: RuleReader.advice("remaining_check", in: map),
            summary: wording(map.node("summary"), path: map.path("summary"), in: context),
            fix: RuleReader.advice("fix", in: map),
            options: map.strings("options"),
            source: context.source
        )
    }

    private static func proof(_ node: YAMLNode, path: String, in context: YAMLContext) -> Candidate.Proof? {
        if let scalar = node.scalar {
            context.recordPosition(path, for: node)
            return .finding(scalar.string)
        }
        guard let map = YAMLMapping(node, context: context, path: path, known: ["sql", "source", "text"]) else {
            return nil
        }
        return .query(sql: map.string("sql"), source: map.string("source"), text: map.string("text"))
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

    private static func note(_ name: String, part: Part, node: YAMLNode, in context: YAMLContext) -> NoteQuery? {
        guard let map = YAMLMapping(node, context: context, path: name, known: ["sql", "text", "suggests"]) else {
            return nil
        }
        return NoteQuery(
            part: part,
            name: name,
            sql: map.string("sql"),
            text: wording(map.required("text"), path: map.path("text"), in: context) ?? Wording(),
            candidate: map.optionalString("suggests"),
            source: context.source
        )
    }

    /// A string, or a mapping with `en` and `zh`.
    static func wording(_ node: YAMLNode?, path: String, in context: YAMLContext) -> Wording? {
        guard let node else { return nil }
        if let scalar = node.scalar { return Wording(english: scalar.string) }
        guard let map = YAMLMapping(node, context: context, path: path, known: ["en", "zh"]) else { return nil }
        return Wording(english: map.string("en"), chinese: map.optionalString("zh"))
    }
}
