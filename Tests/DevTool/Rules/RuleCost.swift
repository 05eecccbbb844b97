import ArgumentParser
import RuleFormat

struct RuleCost: ParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Run each query on a generated cluster, and fail if a query is too expensive."
    )

    @OptionGroup var rules: RuleSelection
    @Option(help: "The size of the generated cluster.") var nodes = 1000

    func run() throws {
        let budget = try WorkBudget(nodes: nodes)
        let queries = try rules.files().flatMap(\.queries)
        let problems = try queries.flatMap(budget.problems)
        for problem in problems { print(problem) }
        print("\(queries.count) queries on \(nodes) nodes: \(problems.count) failed")
        if !problems.isEmpty { throw ExitCode.failure }
    }
}
