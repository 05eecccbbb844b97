package import Diagnosis
import Facts
package import RuleFormat
import Rules

extension RuleExample {
    /// What the rule finds in these facts; nil if it finds nothing.
    package func finding(of rule: Rule) throws -> Finding? {
        var rule = rule.setting(parameters: parameters)
        // Alone, such a finding would be dropped.
        rule.isSuspect = false
        let store = try FactStore()
        try store.add(given: given)
        let rows = try RuleConnection(store).rows(of: rule, budget: .user)
        return try Diagnosis(outcomes: [RuleOutcome(rule: rule, status: .fired(rows))], store: store).findings.first
    }
}
