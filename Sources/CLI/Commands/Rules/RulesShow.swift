import ArgumentParser
import Localization
import Platform
import Reports
import RuleFormat
import RuleLoading
import Rules
import UserText

struct RulesShow: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "show",
        abstract: "Show the query of a rule, and the tables and columns that it reads.",
        discussion: """
              rcdoctor rules show replication/masterauth-missing
            """
    )

    @OptionGroup(title: "Rules") var flags: RuleFlags

    @Argument(
        help: ArgumentHelp("The rule, e.g. replication/masterauth-missing.", valueName: "rule"),
        completion: Completions.rules
    )
    var id: String

    func run() throws {
        let queries = try RuleBook(flags).rule(id).queries
        Output.result(try queries.map(text).joined(separator: "\n"))
    }

    private func text(of rule: Rule) throws -> String {
        let sheet: RuleSignature
        do {
            sheet = try RuleSignature(rule)
        } catch {
            throw CommandError(.findings, "the query of \(rule.id) is invalid: \(error)")
        }
        var text = "\(rule.id)\(rule.queryName.map { ", case \($0)" } ?? "")\n  \(rule.title)\n\n"
        text += "severity   \(rule.severity.rawValue)\napplies    \(rule.applies)\n"
        text +=
            "key        \(rule.key.isEmpty ? "none: one finding for the cluster" : rule.key.joined(separator: ", "))\n"
        let subjects = rule.subjects.map { "\($0.column) (\($0.kind.rawValue))" }
        text += "subjects   \(subjects.isEmpty ? "none: the whole cluster" : subjects.joined(separator: ", "))\n"
        if let confirm = rule.confirmMilliseconds { text += "confirm    checked again after \(confirm) ms\n" }
        for parameter in rule.parameters {
            let unit = parameter.unit.isEmpty ? "" : " \(parameter.unit)"
            text += "parameter  \(parameter.name) = \(parameter.value.literal)\(unit). \(parameter.meaning)\n"
        }
        text += "\nreads\n"
        for read in sheet.reads { text += "  \(read.table): \(read.columns.joined(separator: ", "))\n" }
        text += "\nneeds\n"
        for need in sheet.needs { text += "  \(need.table), from \(need.queries.joined(separator: " or "))\n" }
        text += "\ngives\n  "
        text += sheet.columns.map { $0.name + ($0.type.map { " \($0)" } ?? "") }.joined(separator: ", ") + "\n"
        return text + "\nquery\n" + rule.sql.split(separator: "\n").map { "  \($0)\n" }.joined()
    }
}

extension RuleBook {
    /// The rule with this ID; the name without its area is enough if it is unique.
    func rule(_ id: String) throws -> Rule {
        let named = rules(named: id)
        if named.count == 1 { return named[0] }
        guard named.isEmpty else {
            let ids = named.map(\.id).joined(separator: " or ")
            throw CommandError(.usage, "several rules are named '\(id)'. Did you mean \(ids)?")
        }
        let byName = Dictionary(grouping: rules) { String($0.id.drop { $0 != "/" }.dropFirst()) }
        let hint =
            didYouMean(id, among: rules.map(\.id))
            ?? didYouMean(id, among: byName.keys).flatMap { byName[$0]?.first?.id }
        throw hint.map { CommandError(.usage, localized: "there is no rule '\(id)'. Did you mean '\($0)'?") }
            ?? CommandError(.usage, localized: "there is no rule '\(id)'. To see all rules, run: rcdoctor rules list")
    }
}
