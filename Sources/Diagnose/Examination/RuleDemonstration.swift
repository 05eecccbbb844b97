package import Diagnosis
import Facts
package import RuleFormat
import Rules

extension RuleExample {
    /// Evaluates `rule` on the example's facts and returns the first finding, if any.
    package func finding(of rule: Rule) throws -> Finding? {
        var rule = rule.setting(parameters: parameters)
        // The diagnosis would drop an `isSuspect` finding that has no other findings to explain.
        rule.isSuspect = false
        let store = try FactStore()
        try store.add(given: given)
        let rows = try RuleConnection(store).rows(of: rule, budget: .user)
        return try Diagnosis(outcomes: [RuleOutcome(rule: rule, status: .fired(rows))], store: store).findings.first
    }
}
