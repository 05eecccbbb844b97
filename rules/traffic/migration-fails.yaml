title: A slot migration is stuck because MIGRATE fails
severity: error
applies: ">=3.0"
key: [node]
subjects: [node, target]
sql: |
  SELECT e.node AS node, e.count AS count, e.first_frame AS first_frame, t.node AS target, COALESCE(t.code, e.code) AS code,
    CASE COALESCE(t.code, e.code) WHEN 'BUSYKEY' THEN 'the target already has the key' WHEN 'OOM' THEN 'the target has reached maxmemory'
      WHEN 'NOAUTH' THEN 'the target requires a password' WHEN 'IOERR' THEN 'the target is unreachable, or a key is too large for the timeout'
      ELSE 'the target refuses the keys' END AS why
  FROM traffic_error AS e
  JOIN traffic_command AS c ON c.client = e.client AND c.node = e.node AND c.command = 'MIGRATE'
  LEFT JOIN traffic_error AS t ON t.command = 'RESTORE-ASKING' AND t.last_frame BETWEEN c.first_frame AND e.last_frame
  -- The last attempt failed.
  WHERE e.command = 'MIGRATE' AND e.last_frame >= c.last_frame
  GROUP BY e.node
message: "{node:node} can't migrate keys: {why} ({code}); {count:plural(attempt)}, first in frame {first_frame}"
impact: "the slot stays half moved: clients get ASK, and commands with several keys fail with TRYAGAIN"
explain: |
  A reshard moves keys with MIGRATE, which sends RESTORE-ASKING to the target. Tools stop at the first error and leave the slot open on both
  nodes. The target's reply tells why.
explains: [traffic/tryagain, traffic/ask-stuck, traffic/commands-fail, traffic/noauth, traffic/out-of-memory]
evidence:
  - { source: "{node:node}", text: "MIGRATE answered with an error: first in frame {first_frame}" }
  - { source: "{target:node}", text: "RESTORE-ASKING answered -{code}" }
falsepositives:
  - "The migration was finished after the capture."
references:
  - "https://redis.io/docs/latest/commands/migrate/"
fix:
  - advice: |
      Remove the obstacle, then finish the migration. This compares keys that both nodes have, and shows the plan:
        rcdoctor fix {node}
tests:
  - name: a leftover key on the target
    given:
      traffic_error: &errors
        - { client: c, node: "h:1", command: MIGRATE, code: ERR, count: 1, first_frame: 9, last_frame: 9 }
        - { client: h, node: "h:2", command: RESTORE-ASKING, code: BUSYKEY, last_frame: 8 }
      traffic_command: [{ client: c, node: "h:1", command: MIGRATE, first_frame: 5, last_frame: 5 }]
    expect: [{ node: "h:1", target: "h:2", code: BUSYKEY }]
  - name: a second attempt succeeded
    given: { traffic_error: *errors, traffic_command: [{ client: c, node: "h:1", command: MIGRATE, first_frame: 5, last_frame: 12 }] }
    expect: []
