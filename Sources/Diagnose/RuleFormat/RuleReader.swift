import UserText

/// Reads a rule file.
///
/// Reading continues after an error, so that all problems are reported, each with its line and column.
package enum RuleReader {
    /// Keys that are valid both at the top level and in a case.
    static let caseKeys = [
        "title", "severity", "harm", "for", "key", "subjects", "confirm", "optional", "sql", "message", "cause",
        "impact", "client_effect", "breaks", "symptom", "symptom_of", "suspect", "explains", "topics", "evidence",
        "fix", "fix_kind", "parameters", "blocks", "basis", "rests_on", "may_cause",
    ]
    private static let keys =
        caseKeys + [
            "applies", "tables", "words", "cases", "explain", "fallback", "data_loss", "proved_by_files",
            "predicts_startup", "falsepositives", "references", "tests", "obstacles",
        ]

    /// - Parameters:
    ///   - id: `<area>/<name>`, from the file's path.
    ///   - file: the file name used in messages.
    /// - Throws: `InvalidRulesError`.
    package static func read(_ text: String, id: String, file: String) throws(InvalidRulesError) -> RuleFile {
        let context = YAMLContext(file: file, text: text)
        guard let root = compose(text, in: context), let top = YAMLMapping(root, context: context, known: keys) else {
            throw InvalidRulesError(problems: context.problems)
        }
        var rule = Rule(id: id, parts: parts(top, of: ""))
        if let versions = applies(top) { rule.applies = versions }
        rule.explain = top.string("explain")
        rule.tables = tables(top)
        rule.words = words(top)
        rule.cases = cases(top)
        rule.falsePositives = top.strings("falsepositives")
        rule.references = top.strings("references")
        rule.obstacles = top.strings("obstacles")
        rule.isFallback = top.flag("fallback") ?? false
        rule.warnsOfDataLoss = top.flag("data_loss") ?? false
        rule.isProvedByFiles = top.flag("proved_by_files")
        rule.predictsStartup = top.flag("predicts_startup") ?? false
        for key in ["title", "severity"] + (rule.cases.isEmpty ? ["message", "impact"] : []) { _ = top.required(key) }
        if rule.cases.allSatisfy({ $0.sql == nil }) { _ = top.required("sql") }
        _ = top.required("key")
        let tests = each("tests", in: top, read: test)
        guard context.problems.isEmpty else { throw InvalidRulesError(problems: context.problems) }
        return RuleFile(rule: rule, tests: tests, source: context.source, testSource: context.source)
    }

    /// Reads the `NAME.tests.yaml` of a rule, and returns the rule's file with these tests.
    ///
    /// - Throws: `InvalidRulesError`, also if the rule's own file contains tests.
    package static func readTests(_ text: String, of ruleFile: RuleFile, file: String) throws(InvalidRulesError)
        -> RuleFile
    {
        guard ruleFile.tests.isEmpty else {
            let message = "a rule's tests must be in one file; move these tests to \(file)"
            throw InvalidRulesError(problems: [ruleFile.source.problem("tests", message: message)])
        }
        let context = YAMLContext(file: file, text: text)
        guard let root = compose(text, in: context), let top = YAMLMapping(root, context: context, known: ["tests"])
        else {
            throw InvalidRulesError(problems: context.problems)
        }
        let tests = each("tests", in: top, read: test)
        guard context.problems.isEmpty else { throw InvalidRulesError(problems: context.problems) }
        return RuleFile(rule: ruleFile.rule, tests: tests, source: ruleFile.source, testSource: context.source)
    }

    static func each<Item>(
        _ key: String,
        in top: YAMLMapping,
        read: (YAMLNode, String, YAMLContext) -> Item?
    ) -> [Item] {
        top.items(key).enumerated().compactMap { read($0.element, top.path("\(key).\($0.offset)"), top.context) }
    }

    static func compose(_ text: String, in context: YAMLContext) -> YAMLNode? {
        do {
            if let node = try YAMLLoader.document(text) { return node }
            context.report("the file is empty", line: 1, column: 1)
        } catch {
            let message = error.duplicateKey.map { "the key '\($0)' appears twice" } ?? error.problem
            context.report(message, line: error.line, column: error.column)
        }
        return nil
    }
}

// MARK: - Metadata

extension RuleReader {
    /// `>=7.0`, the only form: a rule applies to a version and all that follow.
    static func applies(_ top: YAMLMapping) -> String? {
        guard let text = top.optionalString("applies") else { return nil }
        if let node = top.node("applies"), node.scalar != nil,
            text.wholeMatch(of: #/>=[0-9]{1,3}(\.[0-9]{1,3}){0,2}/#) == nil
        {
            top.context.report("'\(text)' is not a range of versions; write, for example, \">=7.0\"", at: node)
        }
        return text
    }

    /// Reads the `confirm` delay in milliseconds, which is limited to a minute because the user waits for it.
    static func confirm(_ top: YAMLMapping) -> Int? {
        guard let milliseconds = top.milliseconds("confirm"), let node = top.node("confirm") else { return nil }
        if !(0...60_000).contains(milliseconds) {
            top.context.report("the delay before the second check must not exceed 1m", at: node)
        }
        return milliseconds
    }

    /// A list of columns with nodes, or a mapping of columns to what they hold.
    static func subjects(_ top: YAMLMapping) -> [RuleSubject] {
        guard let node = top.node("subjects") else { return [] }
        guard let pairs = node.mapping else { return top.strings("subjects").map { RuleSubject($0) } }
        let names = RuleSubject.Kind.allCases.map(\.rawValue)
        var subjects: [RuleSubject] = []
        for (key, value) in pairs {
            let column = top.context.string(key, key: "subjects")
            let word = top.context.string(value, key: "subjects")
            top.context.recordPosition(top.path("subjects.\(subjects.count)"), for: key)
            let kind = RuleSubject.Kind(rawValue: word)
            if kind == nil {
                let hint = didYouMean(word, among: names).map { ", did you mean '\($0)'?" } ?? ""
                top.context.report(
                    "'\(word)' is not a kind of subject; expected one of \(names.joined(separator: ", "))\(hint)",
                    at: value
                )
            }
            subjects.append(RuleSubject(column, kind: kind ?? .about))
        }
        let ends = (subjects.count { $0.kind == .from }, subjects.count { $0.kind == .to })
        if ends != (0, 0), ends != (1, 1) {
            top.context.report("a pair must have one subject of kind 'from' and one of kind 'to'", at: node)
        }
        return subjects
    }

    static func parameters(_ top: YAMLMapping) -> [RuleParameter] {
        top.named("parameters").compactMap { name, value in
            let path = top.path("parameters.\(name)")
            let known = ["default", "unit", "meaning"]
            guard let map = YAMLMapping(value, context: top.context, path: path, known: known) else { return nil }
            return RuleParameter(
                name: name,
                value: map.required("default").map { scalar($0, in: top.context) } ?? .null,
                unit: map.optionalString("unit") ?? "",
                meaning: map.string("meaning")
            )
        }
    }
}

// MARK: - Evidence and fixes

extension RuleReader {
    static func evidence(_ node: YAMLNode, path: String, in context: YAMLContext) -> RuleEvidence? {
        let known = ["node", "info", "config", "source", "text"]
        guard let map = YAMLMapping(node, context: context, path: path, known: known) else { return nil }
        if let field = map.optionalString("info") { return .info(node: map.string("node"), field: field) }
        if let name = map.optionalString("config") { return .config(node: map.string("node"), name: name) }
        return .text(source: map.string("source"), text: map.string("text"))
    }

    static func fix(_ node: YAMLNode, path: String, in context: YAMLContext) -> RuleFix? {
        let known = ["title", "risk", "on", "run", "undo", "check", "loses", "procedure", "advice"]
        guard let map = YAMLMapping(node, context: context, path: path, known: known) else { return nil }
        if let steps = advice("advice", in: map) { return .advice(steps) }
        let title = map.string("title")
        let risk = map.choice("risk", type: Risk.self) ?? .manual
        if let procedure = map.optionalString("procedure") {
            return .procedure(name: procedure, title: title, risk: risk)
        }
        let check = map.node("check").flatMap {
            YAMLMapping($0, context: context, path: map.path("check"), known: ["gone_within"])
        }
        return .command(
            RuleCommand(
                title: title,
                risk: risk,
                node: map.string("on"),
                run: map.strings("run"),
                undo: map.strings("undo"),
                resolvedWithinMilliseconds: check?.milliseconds("gone_within"),
                loses: map.optionalString("loses")
            )
        )
    }
}
