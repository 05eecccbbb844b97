package import RuleFormat

/// The reference of all rules as Markdown, made from the rule files.
package enum RuleReference {
    package static let marker = "<!-- Made by `rcdoctor rules docs`. Do not edit. -->"

    package static func text(_ rules: [Rule]) -> String {
        let rules = rules.sorted { $0.id < $1.id }
        let areas = Dictionary(grouping: rules) { String($0.id.prefix { $0 != "/" }) }
        var text = "\(marker)\n\n# Rules\n\n\(rules.count) rules in \(areas.count) areas. "
        text += "`rcdoctor explain AREA/NAME` explains each one, offline.\n"
        for area in areas.keys.sorted() {
            let members = areas[area] ?? []
            text += "\n## \(area)\n\n| rule | severity | since | what |\n|---|---|---|---|\n"
            for rule in members {
                let name = rule.id.dropFirst(area.count + 1)
                text += "| [\(name)](#\(anchor(rule.id))) | \(rule.severity.rawValue) | "
                text += "\(rule.applies.dropFirst(2)) | \(cell(rule.title)) |\n"
            }
            for rule in members { text += section(rule) }
        }
        return text
    }

    private static func section(_ rule: Rule) -> String {
        var text = "\n### \(rule.id)\n\n**\(rule.title).**"
        text += rule.impact.isEmpty ? "\n\n" : " \(generic(rule.impact))\n\n"
        text += rule.explain.split(separator: "\n").joined(separator: "\n") + "\n"
        if let restsOn = rule.restsOn { text += "\nThe finding is inferred from \(generic(restsOn)).\n" }
        if !rule.allParameters.isEmpty {
            text += "\nParameters:\n\n"
            for parameter in rule.allParameters {
                let unit = parameter.unit.isEmpty ? "" : " \(parameter.unit)"
                text += "- `\(parameter.name)`: \(parameter.value.literal)\(unit). \(parameter.meaning)\n"
            }
        }
        if !rule.falsePositives.isEmpty {
            text += "\nNot to be confused with:\n\n" + rule.falsePositives.map { "- \(line($0))\n" }.joined()
        }
        let lists = [
            ("Cases", rule.cases.map(\.name)), ("Breaks", rule.breaks), ("May cause", rule.mayCause),
            ("Symptom of", rule.symptomOf),
        ]
        for (label, names) in lists where !names.isEmpty { text += "\n\(label): \(names.joined(separator: ", "))\n" }
        if !rule.explains.isEmpty {
            text += "\nExplains: " + rule.explains.map { "[\($0)](#\(anchor($0)))" }.joined(separator: ", ") + "\n"
        }
        return text
    }

    private static func generic(_ text: String) -> String { (try? Template(text))?.generic ?? text }

    private static func line(_ text: String) -> String { text.split(separator: "\n").joined(separator: " ") }

    private static func cell(_ text: String) -> String { line(text).replacing("|", with: "\\|") }

    /// The anchor that GitHub generates for a rule's heading.
    private static func anchor(_ id: String) -> String { id.filter { $0 != "/" } }
}
