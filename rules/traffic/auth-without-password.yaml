title: A client sends AUTH to a node that has no password
severity: warning
basis: observation
key: [client, node]
subjects: { node: node, client: about }
sql: |
  SELECT e.client AS client, e.node AS node, SUM(e.count) AS count, MIN(e.first_frame) AS first_frame
  FROM traffic_error AS e
  WHERE e.reason IN (
    'AUTH <password> called without any password configured', 'Client sent AUTH, but no password is set'
  )
  GROUP BY e.client, e.node
message: "{client} sent AUTH to {node:node} {count:plural(time)}, but the node has no password set"
impact: "The node is unprotected although the client expects a password. Many clients treat the AUTH error as fatal."
explain: |
  The node replies "ERR AUTH <password> called without any password configured". Either this node lost its password, for
  example because it was restarted after CONFIG SET without CONFIG REWRITE, or the client has a password that is not
  needed. If other nodes of the cluster require a password, this node is misconfigured.
evidence: [{ source: "{client} to {node:node}", text: "AUTH answered -ERR: frame {first_frame}" }]
falsepositives: ["A test tool that always sends a password."]
references: ["https://redis.io/docs/latest/commands/auth/"]
fix:
  - advice:
      - text: >-
          Check whether the other nodes require a password. If they do, set the same password on this node. Otherwise,
          remove the password from the client.
        rcdoctor: scan {node}
