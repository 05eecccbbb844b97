import ArgumentParser
import Diagnosis
import RepairPlanning
import RuleFormat
import RuleLoading
import Rules

struct RulesCheck: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "check",
        abstract: "Check rule files and their translations.",
        discussion: """
              rcdoctor rules check
              rcdoctor rules check rules/ours/slow-answers.yaml

            Checks keys, query, placeholders, commands, causes and tests. Errors are shown
            as file:line:column.

            Exit status: 0 no errors, 1 errors.
            """
    )

    @Argument(help: ArgumentHelp("A rule file, or a directory of rules.", valueName: "path"), completion: .file())
    var path = "rules"

    /// The rules of an area, by their name.
    private static func named(_ area: String, among rules: [Rule]) -> [String: Rule] {
        let own = rules.filter { $0.id.hasPrefix(area + "/") }
        return Dictionary(own.map { (String($0.id.dropFirst(area.count + 1)), $0) }) { $1 }
    }

    /// Checks the symptom files of `rcdoctor why`, if any, and returns the number of errors.
    private func checkSymptoms(rules: [Rule]) throws -> Int {
        guard try !RuleDirectory(path).symptoms().isEmpty else { return 0 }
        let (book, unreadable) = try SymptomBook.read(directories: [path])
        let problems =
            unreadable.isEmpty ? book.problems(rules: rules, dependencies: StockRules.dependencies) : unreadable
        for problem in problems { Output.result("\(problem)\n") }
        Output.result(
            "\(book.symptoms.count) symptoms, \(book.candidates.count) candidates, \(book.libraries.count) libraries: "
                + "\(problems.count) broken\n"
        )
        return problems.count
    }

    func run() throws {
        let sources = try RuleSources(path)
        let rules = sources.files.map(\.rule)
        let own = Set(rules.map(\.id))
        var graph = RuleGraph(StockRules.all.filter { !own.contains($0.id) } + rules)
        for id in sources.brokenIDs where graph.explains[id] == nil { graph.explains[id] = [] }
        let checker = try RuleChecker(
            graph: graph,
            dependencies: StockRules.dependencies,
            procedures: Procedures.columns
        )
        var broken = sources.brokenIDs.count
        for problem in sources.problems { Output.result("\(problem)\n") }
        for file in sources.files {
            let problems = try checker.problems(in: file)
            if !problems.isEmpty { broken += 1 }
            for problem in problems { Output.result("\(problem)\n") }
        }
        var brokenTexts = sources.brokenTranslationCount
        for (area, file) in sources.texts {
            let problems = TextsCheck.problems(
                file,
                rules: Self.named(area, among: rules.isEmpty ? StockRules.all : rules),
                unreadable: Set(sources.brokenIDs.map { String($0.dropFirst(area.count + 1)) })
            )
            if !problems.isEmpty { brokenTexts += 1 }
            for problem in problems { Output.result("\(problem)\n") }
        }
        let tests = sources.files.reduce(0) { $0 + $1.tests.count }
        Output.result("\(sources.files.count + sources.brokenIDs.count) rules, \(tests) tests: \(broken) broken\n")
        if brokenTexts > 0 { Output.result("\(brokenTexts) translation files: broken\n") }
        let mistakes = try checkSymptoms(rules: StockRules.all + sources.brokenIDs.map { Rule(id: $0) } + rules)
        if broken + brokenTexts + mistakes > 0 { throw ExitCode(ExitStatus.findings.rawValue) }
    }
}
