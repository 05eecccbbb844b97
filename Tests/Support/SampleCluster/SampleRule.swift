package import RuleFormat

/// Minimal valid rules for tests.
package enum SampleRule {
    /// The text of a valid rule file with two tests.
    package static let text = """
        title: A node is unwell
        severity: error
        applies: ">=3.0"
        key: [node]
        parameters:
          limit: { default: 30, unit: seconds, meaning: Longest silence that is fine. }
        sql: |
          SELECT n.node AS node, n.state AS state, n.uptime_seconds AS seconds, n.reply_ms AS ms
          FROM node AS n
          WHERE n.state = 'refused' AND n.uptime_seconds > :limit
        message: "{node:node} is {state} since {seconds:duration}"
        impact: it gets worse
        explain: because
        explains: [b/other]
        fix:
          - { title: tune it, risk: safe, on: node, run: [CONFIG, SET, timeout, "0"] }
        tests:
          - name: unwell
            given:
              node: [{ node: "h:1", state: refused, uptime_seconds: 40 }]
            expect: [{ node: "h:1", seconds: 40 }]
          - { name: well, given: { node: [{ node: "h:1", state: answered }] }, expect: [] }
        """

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
