import RuleFormat

/// `explains`, `breaks` and `symptom_of`: names that exist, each once, and no rule that explains itself.
enum GraphCheck {
    static func problems(_ file: RuleFile, _ graph: RuleGraph, _ dependencies: Dependencies) -> [RuleProblem] {
        let rule = file.rule
        let problems = ([file] + rule.cases.map { file.applying($0.name) }).flatMap { variant in
            let functions = dependencies.needs.keys.sorted()
            return names(variant.rule.explains, "explains", "rule", among: graph.ids, variant)
                + names(variant.rule.breaks, "breaks", "function", among: functions, variant)
                + names(variant.rule.symptomOf, "symptom_of", "function", among: functions, variant)
        }
        guard problems.isEmpty, let circle = graph.circle(through: rule.id) else { return problems }
        let words = circle.joined(separator: " → ")
        let place = rule.explains.firstIndex(of: circle[1]).map { "explains.\($0)" } ?? "explains"
        return [file.source.problem(place, "the rule explains itself through other rules: \(words)")]
    }

    private static func names(_ names: [String], _ key: String, _ kind: String, among known: [String], _ file: RuleFile)
        -> [RuleProblem]
    {
        names.enumerated().compactMap { index, name in
            let path = "\(key).\(index)"
            if name == file.rule.id { return file.source.problem(path, "a rule can't explain itself") }
            if names[..<index].contains(name) { return file.source.problem(path, "'\(name)' appears twice") }
            if known.contains(name) { return nil }
            let hint =
                didYouMean(name, among: known).map { ", did you mean '\($0)'?" }
                ?? (kind == "rule" ? "" : "; expected one of \(known.joined(separator: ", "))")
            return file.source.problem(path, "there is no \(kind) '\(name)'\(hint)")
        }
    }
}
