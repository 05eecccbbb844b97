/// The starter files that `rules new` writes: a valid rule for the user to adapt.
package enum RuleSkeleton {
    /// - Returns: nil if the id is not `area/name` in lower case with hyphens.
    package static func text(for id: String) -> String? {
        guard id.wholeMatch(of: #/[a-z0-9]+(-[a-z0-9]+)*/[a-z0-9]+(-[a-z0-9]+)*/#) != nil else { return nil }
        return """
            # What is wrong, in one line without a full stop.
            title: A node responds slowly
            # One of critical, error, warning and notice.
            severity: warning
            # One of observation, inference and inferred_cause; the last two need rests_on.
            basis: observation
            # The columns that identify a finding across scans.
            key: [node]
            # The columns that name what the finding is about, each with its kind, such as node, shard or slots.
            subjects: { node: node }
            parameters:
              limit_ms: { default: 100, unit: milliseconds, meaning: The longest acceptable response time. }
            # Each row is a finding. NULL means unknown; rcdoctor facts lists the tables.
            sql: |
              SELECT n.node AS node, CAST(n.reply_ms AS INTEGER) AS reply_ms
              FROM node AS n
              WHERE n.reply_ms > :limit_ms
            message: "{node:node} took {reply_ms:number} ms to respond"
            impact: "The requests of clients are probably delayed too."
            explain: |
              Why this happens, how to check it by hand, and what usually causes it.
            # The rules whose findings are consequences of this finding.
            explains: []
            evidence:
              - { source: "rcdoctor", text: "{reply_ms} ms from the first command to the last reply" }
            falsepositives:
              - "A healthy state that looks similar. Add a test for each such state."
            references:
              - "https://redis.io/docs/latest/operate/oss_and_stack/management/optimization/latency/"
            fix:
              - advice:
                  - text: See which commands are slow.
                    run: SLOWLOG GET 10

            """
    }

    /// The contents of the rule's `NAME.tests.yaml`.
    package static let tests = """
        tests:
          - name: a slow node
            given:
              node: [{ node: "h:9001", reply_ms: 250.0 }]
            expect: [{ node: "h:9001", reply_ms: 250 }]
          - name: a fast node, and a node that was not queried
            given:
              node: [{ node: "h:9001", reply_ms: 2.0 }, { node: "h:9002" }]
            expect: []

        """
}
