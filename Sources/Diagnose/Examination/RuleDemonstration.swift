package import Diagnosis
import Facts
package import RuleFormat
import Rules

extension RuleExample {
    /// Evaluates `rule` on the example's facts and returns the first finding, if any.
    package func finding(of rule: Rule) throws -> Finding? {
        let rule = rule.setting(parameters: parameters)
        let store = try FactStore()
        try store.add(given: given)
        let rows = try RuleConnection(store).rows(of: rule, budget: .user)
        let diagnosis = try Diagnosis(outcomes: [RuleOutcome(rule: rule, status: .fired(rows))], store: store)
        // A suspect that has no other findings to explain is not among the findings.
        return diagnosis.findings.first ?? diagnosis.suspects.first
    }
}
