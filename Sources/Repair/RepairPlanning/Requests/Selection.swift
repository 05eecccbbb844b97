/// What the user named with `--only RULE[=VALUE]`: the findings of one rule, their choices included.
package struct Selection: Sendable, Hashable, Codable, CustomStringConvertible {
    package let rule: String
    /// The selected option; nil for the first option of each finding.
    package let value: String?

    package init(rule: String, value: String? = nil) {
        self.rule = rule
        self.value = value
    }

    /// - Parameter resolve: gives the ID of the rule that a name stands for.
    package init(parsing text: String, resolve: (String) throws -> String) rethrows {
        let parts = text.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false).map(String.init)
        self.init(rule: try resolve(parts[0]), value: parts.dropFirst().first)
    }

    package var description: String { value.map { "\(rule)=\($0)" } ?? rule }
}
