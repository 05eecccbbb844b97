/// The operator's settings from `.rcdoctor.yaml`: mutes, severity and parameter overrides, and custom rule directories.
package struct DoctorSettings: Sendable, Hashable {
    package var mutes: [RuleMute] = []
    package var severities: [String: Severity] = [:]
    /// Parameter overrides, keyed by rule id and then by parameter name.
    package var parameters: [String: [String: RuleScalar]] = [:]
    /// Rules that are left out of reports and plans.
    package var ignored: [String] = []
    /// Paths of custom rule directories, unresolved.
    package var directories: [String] = []

    package init() {}

    /// Merges both; the other's settings win.
    package func merged(with other: DoctorSettings) -> DoctorSettings {
        var result = self
        result.mutes += other.mutes
        result.severities.merge(other.severities) { $1 }
        result.parameters.merge(other.parameters) { $0.merging($1) { $1 } }
        result.ignored += other.ignored
        result.directories += other.directories
        return result
    }

    /// Ids of rules that are named anywhere.
    package var referencedRuleIDs: Set<String> {
        Set(mutes.map(\.rule)).union(severities.keys).union(parameters.keys).union(ignored)
    }
}

/// A finding that an operator knows and accepts for a while.
package struct RuleMute: Sendable, Hashable {
    package var rule: String
    /// Columns of the row with their values; empty for all findings of the rule.
    package var key: [String: String]
    package var reason: String
    /// The last day on which the mute applies, such as `2026-12-31`; nil if it never expires.
    package var until: String?
    /// The maximum number of findings to mute; if more match, none is muted.
    package var count: Int?

    package init(rule: String, key: [String: String] = [:], reason: String, until: String? = nil, count: Int? = nil) {
        self.rule = rule
        self.key = key
        self.reason = reason
        self.until = until
        self.count = count
    }
}
