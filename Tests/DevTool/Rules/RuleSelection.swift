import ArgumentParser
import RuleFormat
import RuleLoading

/// The rules that a command examines.
struct RuleSelection: ParsableArguments {
    @Argument(help: "A rule file, or a directory of rules.")
    var path = "rules"

    /// - Throws: `InvalidRulesError` if a file can't be parsed.
    func files() throws -> [RuleFile] { try RuleDirectory(path).files().map { try $0.ruleWithTests() } }
}
