import UserText

/// The functions of a deployment and the dependencies between them, from `rules/dependencies.yaml`.
package struct Dependencies: Sendable, Hashable {
    package static let fileName = "dependencies.yaml"

    /// The direct dependencies of each function.
    package let needs: [String: [String]]

    package init(needs: [String: [String]]) {
        self.needs = needs
    }

    /// Parses the file, in which a function may depend only on earlier ones, so that there are no cycles.
    ///
    /// - Throws: `InvalidRulesError` with every problem in the file.
    package init(_ text: String, file: String) throws(InvalidRulesError) {
        let context = YAMLContext(file: file, text: text)
        var needs: [String: [String]] = [:]
        for (key, value) in RuleReader.compose(text, in: context)?.mapping ?? [] {
            let name = context.string(key, key: "name")
            guard let map = YAMLMapping(value, context: context, path: name, known: ["meaning", "needs"]) else {
                continue
            }
            _ = map.required("meaning")
            for needed in map.strings("needs") where needs[needed] == nil {
                context.report("'\(needed)' is not defined above '\(name)'", at: map.node("needs") ?? value)
            }
            needs[name] = map.strings("needs")
        }
        guard context.problems.isEmpty else { throw InvalidRulesError(problems: context.problems) }
        self.needs = needs
    }

    /// Returns the given functions, followed by all that depend on them directly or indirectly.
    package func failing(with broken: [String]) -> [String] {
        let next = needs.filter { !broken.contains($0.key) && $0.value.contains(where: broken.contains) }
        return next.isEmpty ? broken : failing(with: broken + next.keys.sorted())
    }

    /// The rule with everything that its fault breaks indirectly added to `breaks`.
    package func completing(_ rule: Rule) -> Rule {
        var rule = rule
        rule.breaks = failing(with: rule.breaks)
        for index in rule.cases.indices { rule.cases[index].breaks = rule.cases[index].breaks.map(failing) }
        return rule
    }
}
