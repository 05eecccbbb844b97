import ArgumentParser
import Reports
import RuleFormat
import RuleLoading
import UserText

struct RulesList: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "list",
        abstract: "List the rules, one line each.",
        discussion: """
              rcdoctor rules list
              rcdoctor rules list slots
            """
    )

    @OptionGroup(title: "Rules") var flags: RuleFlags
    @OptionGroup var languageFlags: LanguageFlags

    @Argument(help: ArgumentHelp("List only this area.", valueName: "area"), completion: Completions.areas)
    var area: String?

    func run() throws {
        let rules = try RuleBook(flags, language: languageFlags.language).rules.filter {
            area == nil || $0.id.hasPrefix((area ?? "") + "/")
        }
        guard !rules.isEmpty else { throw CommandError(.usage, "there is no rule in the area '\(area ?? "")'") }
        let width = rules.map(\.id.count).max() ?? 0
        for rule in rules {
            let id = rule.id + String(repeating: " ", count: width - rule.id.count)
            let severity = rule.severity.rawValue + String(repeating: " ", count: 8 - rule.severity.rawValue.count)
            Output.result("\(id)  \(severity)  \(rule.title)".printable + "\n")
        }
    }
}
