import Facts
import RuleFormat
import UserText

/// Checks that every column that a rule refers to exists, and that each formatter suits its column's type.
struct TemplateCheck {
    private let file: RuleFile
    private let columns: Set<String>
    /// The columns whose type is known.
    private let types: [String: FactType]
    private var problems: [RuleFileError] = []

    static func problems(_ file: RuleFile, statement: RuleStatement) -> [RuleFileError] {
        var check = TemplateCheck(file: file, statements: [statement])
        check.run()
        return check.problems
    }

    /// Checks the rule's `words` key, whose templates may use the columns of any of its queries.
    static func problems(inWordsOf file: RuleFile, statements: [RuleStatement]) -> [RuleFileError] {
        var check = TemplateCheck(file: file, statements: statements)
        for (column, texts) in file.rule.words {
            check.checkColumn(column, path: "words.\(column)")
            for (code, text) in texts { check.checkTemplate(text, path: "words.\(column).\(code)") }
        }
        return check.problems
    }

    private init(file: RuleFile, statements: [RuleStatement]) {
        self.file = file
        let own: [(String, FactType?)] = file.rule.cases.isEmpty ? [] : [(Rule.caseColumn, .text)]
        let declared = Dictionary(statements.flatMap { zip($0.columns, $0.types) } + own) { first, _ in first }
        columns = Set(declared.keys)
        types = declared.compactMapValues(\.self)
    }

    private mutating func run() {
        let rule = file.rule
        for (index, column) in rule.key.enumerated() { checkColumn(column, path: "key.\(index)") }
        if file.rule.subjects.map(\.column) != rule.key || file.source.has("subjects") {
            for (index, subject) in rule.subjects.enumerated() {
                checkColumn(subject.column, path: "subjects.\(index)")
            }
        }
        if rule.message.isEmpty || rule.impact.isEmpty {
            problems.append(
                file.source.problem(
                    "cases",
                    message: "a row has no message or no impact; define both in its case or in the rule"
                )
            )
        }
        checkTemplate(rule.message, path: "message")
        if let cause = rule.cause { checkTemplate(cause, path: "cause") }
        if let restsOn = rule.restsOn { checkTemplate(restsOn, path: "rests_on") }
        checkTemplate(rule.impact, path: "impact")
        for (index, topic) in rule.topics.enumerated() { checkTemplate(topic, path: "topics.\(index)") }
        for (index, evidence) in rule.evidence.enumerated() {
            let path = "evidence.\(index)"
            switch evidence {
            case .info(let node, _), .config(let node, _): checkColumn(node, path: "\(path).node")
            case .text(let source, let text):
                checkTemplate(source, path: "\(path).source")
                checkTemplate(text, path: "\(path).text")
            }
        }
        for (index, fix) in rule.fixes.enumerated() { self.checkFix(fix, path: "fix.\(index)") }
    }

    private mutating func checkFix(_ fix: RuleFix, path: String) {
        switch fix {
        case .advice(let steps):
            for (index, step) in steps.enumerated() {
                let path = step.isPlainText ? "\(path).advice" : "\(path).advice.\(index)"
                for text in step.templates { checkTemplate(text, path: path, isAdvice: true) }
            }
        case .procedure: break
        case .command(let command):
            checkTemplate(command.title, path: "\(path).title")
            checkColumn(command.node, path: "\(path).on")
            for (index, word) in command.run.enumerated() { checkTemplate(word, path: "\(path).run.\(index)") }
            for (index, word) in command.undo.enumerated() { checkTemplate(word, path: "\(path).undo.\(index)") }
        }
    }

    private mutating func checkColumn(_ column: String, path: String, offset: Int = 0, in text: String = "") {
        guard !columns.contains(column) else { return }
        let hint = didYouMean(column, among: columns).map { ", did you mean '\($0)'?" } ?? ""
        let message = "'\(column)' is not a column of the result\(hint)"
        problems.append(file.source.problem(path, offset: offset, in: text, message: message))
    }

    private mutating func checkTemplate(_ text: String, path: String, isAdvice: Bool = false) {
        let template: Template
        do throws(TemplateError) {
            template = try Template(text)
        } catch {
            problems.append(file.source.problem(path, offset: error.offset, in: text, message: error.description))
            return
        }
        for placeholder in template.placeholders {
            let reference = isAdvice ? AdviceReference(placeholder.column) : nil
            if reference?.needsColumn == false { continue }
            checkColumn(reference?.column ?? placeholder.column, path: path, offset: placeholder.offset, in: text)
            guard let formatter = placeholder.formatter, let wanted = formatter.type,
                let known = types[placeholder.column], known != wanted, !(known == .real && formatter.acceptsFractions)
            else { continue }
            let typeName = wanted == .text ? "a string" : "an integer"
            let message =
                """
                ':\(formatter.name)' requires \(typeName), but '\(placeholder.column)' is \
                \(known.rawValue.lowercased())
                """
            problems.append(file.source.problem(path, offset: placeholder.offset, in: text, message: message))
        }
    }
}

extension Formatter {
    /// The column type that this formatter requires; nil if it accepts any.
    var type: FactType? {
        switch self {
        case .plain, .address, .words: nil
        case .node, .slots, .time: .text
        case .duration, .bytes, .limit, .number, .plural: .integer
        }
    }

    var acceptsFractions: Bool {
        switch self {
        case .number, .plural: true
        default: false
        }
    }

    var name: Substring { "\(self)".prefix { $0 != "(" } }
}
