title: A client calls scripts that the node does not have, and never loads them
severity: error
applies: ">=3.0"
key: [client, node]
subjects: { node: about, client: about }
parameters:
  minimum: { default: 5, unit: "refusals", meaning: "fewer are the moment after a restart or a failover" }
sql: |
  SELECT e.client AS client, e.node AS node, SUM(e.count) AS count, MIN(e.first_frame) AS first_frame
  FROM traffic_error AS e
  WHERE e.code = 'NOSCRIPT'
    AND NOT EXISTS (
      SELECT 1 FROM traffic_command AS c
      WHERE c.client = e.client AND c.node = e.node AND c.command IN ('EVAL', 'EVAL_RO', 'SCRIPT LOAD')
    )
  GROUP BY e.client, e.node
  HAVING SUM(e.count) >= :minimum
message: "{client} calls scripts that {node:node} does not have: {count:plural(NOSCRIPT)}, first in frame {first_frame}"
impact: "these calls always fail"
explain: |
  EVALSHA names a script by its hash; it must have been sent once to this very node, and is forgotten at a restart, at SCRIPT FLUSH,
  and by a replica that becomes a master. A client falls back to EVAL then, or loads the script again. This one does neither.
explains: []
evidence:
  - { source: "{client} to {node:node}", text: "EVALSHA answered -NOSCRIPT, no EVAL and no SCRIPT LOAD: first in frame {first_frame}" }
falsepositives:
  - "One NOSCRIPT and then EVAL."
references:
  - "https://redis.io/docs/latest/develop/programmability/eval-intro/"
fix:
  - advice: |
      Have the client send EVAL after NOSCRIPT, as most libraries do, or load the scripts on every master, or use functions (since 7.0).
tests:
  - name: never loaded
    given:
      traffic_error: [{ client: 10.0.0.9, node: "10.0.0.1:7001", command: EVALSHA, code: NOSCRIPT, count: 5, first_frame: 5 }]
      traffic_command: [{ client: 10.0.0.8, node: "10.0.0.1:7001", command: EVAL, calls: 3 }, { client: 10.0.0.9, node: "10.0.0.2:7001", command: EVAL, calls: 3 }, { client: 10.0.0.9, node: "10.0.0.1:7001", command: EVALSHA, calls: 5 }]
    expect: [{ client: 10.0.0.9, node: "10.0.0.1:7001", count: 5 }]
  - name: loaded afterwards, few, another code
    given:
      traffic_error:
        - { client: 10.0.0.9, node: "10.0.0.1:7001", command: EVALSHA, code: NOSCRIPT, count: 5, first_frame: 5 }
        - { client: 10.0.0.8, node: "10.0.0.1:7001", command: EVALSHA, code: NOSCRIPT, count: 4, first_frame: 5 }
        - { client: 10.0.0.7, node: "10.0.0.1:7001", command: EVALSHA, code: BUSY, count: 9, first_frame: 5 }
      traffic_command: [{ client: 10.0.0.9, node: "10.0.0.1:7001", command: SCRIPT LOAD, calls: 1 }]
    expect: []
