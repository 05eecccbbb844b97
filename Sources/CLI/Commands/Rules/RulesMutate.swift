import ArgumentParser
import RuleCompiler
import RuleFormat
import RuleLoading

struct RulesMutate: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "mutate",
        abstract: "Find conditions that no test covers.",
        discussion: """
            Removes each condition of each query in turn and runs the tests. Prints the
            conditions whose removal makes no test fail.

            Exit status: 1 if the number of such conditions exceeds --at-most.
            """
    )

    @Argument(help: ArgumentHelp("A rule file, or a directory of rules.", valueName: "path"), completion: .file())
    var path = "rules"

    @Option(
        help: ArgumentHelp("Fail if more than this many SQL conditions in the rules have no test.", valueName: "number")
    )
    var atMost: Int?

    func run() throws {
        let sources = try RuleSources(path)
        let mutator = try RuleMutator()
        var conditions = 0
        var alive = 0
        let further = Dictionary(sources.furtherTests.map { ($0.rule.id, $0.tests) }) { $1 }
        for var file in sources.files {
            file.tests += further[file.rule.id] ?? []
            let result = try mutator.survivors(in: file)
            conditions += result.conditions
            alive += result.survivors.count
            for survivor in result.survivors { Output.result("\(survivor.problem)\n") }
        }
        Output.result("\(conditions) conditions in \(sources.files.count) rules: \(alive) that no test covers\n")
        if let atMost, alive > atMost { throw ExitCode(ExitStatus.findings.rawValue) }
    }
}
