import RuleFormat
import UserText

/// `explains`, `breaks`, `may_cause` and `symptom_of`: names that exist, each once, and no rule that explains itself.
enum GraphCheck {
    static func problems(_ file: RuleFile, graph: RuleGraph, dependencies: Dependencies) -> [RuleFileError] {
        let rule = file.rule
        let problems = ([file] + rule.cases.map { file.applying($0.name) }).flatMap { variant in
            let functions = dependencies.needs.keys.sorted()
            return names(variant.rule.explains, key: "explains", kind: "rule", among: graph.ids, file: variant)
                + names(variant.rule.breaks, key: "breaks", kind: "function", among: functions, file: variant)
                + names(
                    variant.rule.mayCause,
                    key: "may_cause",
                    kind: "function or rule",
                    among: functions + graph.ids,
                    file: variant
                )
                + names(variant.rule.symptomOf, key: "symptom_of", kind: "function", among: functions, file: variant)
        }
        guard problems.isEmpty, let cycle = graph.cycle(through: rule.id) else { return problems }
        let cycleText = cycle.joined(separator: " → ")
        let place = rule.explains.firstIndex(of: cycle[1]).map { "explains.\($0)" } ?? "explains"
        return [file.source.problem(place, message: "the rule explains itself through other rules: \(cycleText)")]
    }

    private static func names(_ names: [String], key: String, kind: String, among known: [String], file: RuleFile)
        -> [RuleFileError]
    {
        names.enumerated().compactMap { index, name in
            let path = "\(key).\(index)"
            if name == file.rule.id { return file.source.problem(path, message: "a rule can't explain itself") }
            if names[..<index].contains(name) { return file.source.problem(path, message: "'\(name)' appears twice") }
            if known.contains(name) { return nil }
            let hint =
                didYouMean(name, among: known).map { ", did you mean '\($0)'?" }
                ?? (kind != "function" ? "" : "; expected one of \(known.joined(separator: ", "))")
            return file.source.problem(path, message: "there is no \(kind) '\(name)'\(hint)")
        }
    }
}
