/// Maps former rule ids to current ones, so that settings written with an old id still apply.
package struct RuleNames: Sendable {
    private let successors: [String: String]

    package init(_ rules: [Rule]) {
        // A custom rule can't take the id of a rule that exists, or one that a stock rule has replaced.
        let ids = Set(rules.map(\.id))
        let claims = (rules.filter { !$0.isCustom } + rules.filter(\.isCustom)).flatMap { rule in
            rule.replaces.filter { !ids.contains($0) }.map { ($0, rule.id) }
        }
        successors = Dictionary(claims) { first, _ in first }
    }

    package func current(_ id: String) -> String { successors[id] ?? id }

    package func current(_ settings: DoctorSettings) -> DoctorSettings {
        var settings = settings
        for index in settings.mutes.indices { settings.mutes[index].rule = current(settings.mutes[index].rule) }
        settings.severities = renamed(settings.severities)
        settings.parameters = renamed(settings.parameters)
        settings.ignored = settings.ignored.map(current)
        return settings
    }

    /// An entry under the current id wins.
    private func renamed<Value>(_ values: [String: Value]) -> [String: Value] {
        let old = values.filter { successors[$0.key] != nil }.map { (current($0.key), $0.value) }
        return values.filter { successors[$0.key] == nil }.merging(old) { present, _ in present }
    }
}
