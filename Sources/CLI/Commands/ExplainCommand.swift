import ArgumentParser
import Diagnosis
import RepairPlanning
import Reports
import RuleFormat
import RuleLoading
import Rules

struct ExplainCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "explain",
        abstract: "Explain why a finding occurs and how to fix it.",
        discussion: """
              rcdoctor explain replication/masterauth-missing
              rcdoctor explain masterauth-missing        the area can be omitted
              rcdoctor explain slots/slot-uncovered --lang zh
              rcdoctor explain CLUSTERDOWN               the possible causes of an error

            Works offline. The explanation of a rule includes an example.
            """
    )

    @Flag(name: .shortAndLong, help: "Also show the rule's SQL query and parameters.")
    var verbose = false

    @OptionGroup(title: "Rules") var flags: RuleFlags
    @OptionGroup var languageFlags: LanguageFlags

    @Argument(
        help: ArgumentHelp("A rule, or an error code such as CLUSTERDOWN.", valueName: "rule"),
        completion: Completions.rules
    )
    var id: String

    func run() throws {
        let book = try RuleBook(flags, language: languageFlags.language)
        var style = TerminalStyle.detect(1)
        style.language = languageFlags.language
        Output.result(try Self.text(id, book: book, symptoms: SymptomBook(flags), style: style, verbose: verbose))
    }

    /// The explanation of a rule, or the possible causes of an error.
    static func text(_ id: String, book: RuleBook, symptoms: SymptomBook, style: TerminalStyle, verbose: Bool)
        throws -> String
    {
        var adviser = try Adviser(language: style.language)
        let rule: Rule
        do {
            rule = try book.rule(id)
        } catch {
            // Don't mistake a misspelt rule id, such as masterauth-mising, for an error message.
            let isName = id.allSatisfy { $0.isASCII && !$0.isWhitespace } && id.contains { "/-".contains($0) }
            guard !isName || symptoms.symptoms[id] != nil, let complaint = Complaint(id, book: symptoms) else {
                throw error
            }
            var inquiry = Inquiry(complaint, book: symptoms, language: style.language)
            inquiry.adviser = adviser.advice(_:row:)
            return AnswerReport(inquiry.answer(), report: nil, style: style, verbose: true).text
        }
        let example = book.example(of: rule)
        let advice =
            example.map { adviser.advice(for: $0) }
            ?? adviser.advice(rule.advice, row: ResultRow(columns: [], values: []))
        return RuleText(rule, example: example, advice: advice, style: style, verbose: verbose).text
    }
}
