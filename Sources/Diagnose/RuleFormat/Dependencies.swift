import Yams

/// What has to work in a deployment, and what each such function needs: `rules/dependencies.yaml`.
package struct Dependencies: Sendable, Hashable {
    package static let fileName = "dependencies.yaml"

    /// By function, those that it needs directly.
    package let needs: [String: [String]]

    package init(needs: [String: [String]]) {
        self.needs = needs
    }

    /// A function may need only those above it, so there can't be a circle.
    ///
    /// - Throws: `RuleProblems`, all of them at once.
    package init(_ text: String, file: String) throws(RuleProblems) {
        let context = YAMLContext(file: file, text: text)
        var needs: [String: [String]] = [:]
        for (key, value) in RuleReader.compose(text, in: context)?.mapping ?? [:] {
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
        guard context.problems.isEmpty else { throw RuleProblems(problems: context.problems) }
        self.needs = needs
    }

    /// These functions, and after them all that fail with them.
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
