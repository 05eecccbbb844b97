package import RuleFormat

/// Minimal valid rules for tests.
package enum SampleRule {
    package static func rule(
        _ id: String,
        severity: Severity = .error,
        applies: String = ">=3.0",
        sql: String = "SELECT node FROM node",
        key: [String] = ["node"],
        message: String = "{node:node} is unwell",
        explains: [String] = []
    ) -> Rule {
        var rule = Rule(id: id)
        rule.title = "Something is wrong"
        rule.severity = severity
        rule.applies = applies
        rule.key = key
        rule.subjects = key.map { RuleSubject($0) }
        rule.sql = sql
        rule.message = message
        rule.impact = "it gets worse"
        rule.explain = "Because it is so."
        rule.explains = explains
        return rule
    }
}
