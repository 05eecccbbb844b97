import ArgumentParser
import RuleFormat
import Rules

struct RulesMutate: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "mutate",
        abstract: "Remove each condition of each query in turn, and print those whose removal fails no test."
    )

    @OptionGroup var rules: RuleSelection

    func run() throws {
        let mutator = try RuleMutator()
        let results = try rules.files().map(mutator.survivors)
        let survivors = results.flatMap(\.survivors)
        for survivor in survivors { print(survivor.problem) }
        let conditions = results.map(\.conditions).reduce(0, +)
        print("\(conditions) conditions in \(results.count) rules: \(survivors.count) that no test covers")
    }
}
