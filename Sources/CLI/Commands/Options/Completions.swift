import ArgumentParser
import Facts
import Lab
import RuleLoading

/// Shell completions for rule ids, table names and the like.
///
/// The values are embedded in the script, so that completing never starts a process.
enum Completions {
    static let rules = CompletionKind.list(StockRules.ids)

    static let areas = CompletionKind.list(Set(StockRules.ids.map { String($0.prefix { $0 != "/" }) }).sorted())

    static let tables = CompletionKind.list(FactCatalogue.tables.map(\.name))

    static let faults = CompletionKind.list(PracticeFaults.all.map(\.name))

    static let snapshot = CompletionKind.file(extensions: ["rcd"])

    /// Returns a patched script for `--generate-completion-script bash`; nil for any other arguments.
    static func script(_ arguments: [String]) -> String? {
        guard arguments.count == 2, arguments[0] == "--generate-completion-script",
            CompletionShell(rawValue: arguments[1]) == .bash
        else { return nil }
        // bash treats every completion as a file name, and `rules` would become `rules/` if that directory exists.
        let offer = "# Offer subcommand completions\n"
        return RCDoctor.completionScript(for: .bash)
            .replacing(offer, with: offer + "        compopt +o filenames 2> /dev/null\n")
    }

    /// The `FORMAT=` prefixes of `--report`.
    static let reports = CompletionKind.list(ReportFlags.Format.allCases.map { "\($0.rawValue)=" })
}
