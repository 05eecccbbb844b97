import UserText

/// The functions of a deployment and the dependencies between them, from `rules/dependencies.yaml`.
package struct Dependencies: Sendable, Hashable {
    package static let fileName = "dependencies.yaml"

    /// The direct dependencies of each function.
    package let needs: [String: [String]]
    /// For each function that fails by degrees, the witnesses that can link a cause to its symptoms.
    package let witnesses: [String: [WitnessKind]]

    package init(needs: [String: [String]], witnesses: [String: [WitnessKind]] = [:]) {
        self.needs = needs
        self.witnesses = witnesses
    }

    /// Parses the file, in which a function may depend only on earlier ones, so that there are no cycles.
    ///
    /// - Throws: `InvalidRulesError` with every problem in the file.
    package init(_ text: String, file: String) throws(InvalidRulesError) {
        let context = YAMLContext(file: file, text: text)
        var needs: [String: [String]] = [:]
        var witnesses: [String: [WitnessKind]] = [:]
        for (key, value) in RuleReader.compose(text, in: context)?.mapping ?? [] {
            let name = context.string(key, key: "name")
            let known = ["meaning", "needs", "witness"]
            guard let map = YAMLMapping(value, context: context, path: name, known: known) else { continue }
            _ = map.required("meaning")
            for needed in map.strings("needs") where needs[needed] == nil {
                context.report("'\(needed)' is not defined above '\(name)'", at: map.node("needs") ?? value)
            }
            needs[name] = map.strings("needs")
            let kinds: [WitnessKind] = map.items("witness").compactMap { map.choice(at: $0, noun: "kind of witness") }
            if !kinds.isEmpty { witnesses[name] = kinds }
        }
        guard context.problems.isEmpty else { throw InvalidRulesError(problems: context.problems) }
        self.init(needs: needs, witnesses: witnesses)
    }

    /// Returns the given functions, followed by all that depend on them directly or indirectly.
    package func failing(with broken: [String]) -> [String] {
        let next = needs.filter { !broken.contains($0.key) && $0.value.contains(where: broken.contains) }
        return next.isEmpty ? broken : failing(with: broken + next.keys.sorted())
    }

    /// The rule with everything that its fault breaks indirectly, and with the witnesses that its causes need.
    package func completing(_ rule: Rule) -> Rule {
        var rule = rule
        rule.breaks = failing(with: rule.breaks)
        rule.mayCause = failing(with: rule.mayCause)
        for index in rule.cases.indices {
            rule.cases[index].breaks = rule.cases[index].breaks.map(failing)
            rule.cases[index].mayCause = rule.cases[index].mayCause.map(failing)
        }
        let symptoms = rule.symptomOf + rule.cases.flatMap { $0.symptomOf ?? [] }
        rule.neededWitnesses = witnesses.filter { symptoms.contains($0.key) }
        return rule
    }
}
