title: Errors that no other finding explains
severity: notice
applies: ">=3.0"
key: [node, name]
subjects: [node]
sql: |
  SELECT e.node AS node, e.code AS name, e.command AS command, SUM(e.count) AS count, MIN(e.first_frame) AS first_frame
  FROM traffic_error AS e
  JOIN traffic_command AS c ON c.client = e.client AND c.node = e.node AND c.command = e.command
  -- Most calls fail, and the last one did.
  WHERE e.count >= 10 AND e.count * 2 > c.calls AND e.last_frame >= c.last_frame
    -- Libraries try these when they connect, and do without.
    AND e.code NOT IN ('(null)', 'BUSYGROUP', 'NOSCRIPT') AND e.command NOT IN ('HELLO', 'CLIENT', 'CLIENT SETINFO', 'COMMAND DOCS')
  GROUP BY e.node, e.code
message: "{node:node} answers {command} with {name} to the end of the capture: {count:plural(time)}, first in frame {first_frame}"
impact: "these requests fail"
explain: |
  Some errors are normal for a moment, during a failover or a reshard, so their rules wait some seconds before they report them. What still
  fails when the capture ends is listed here, unless another finding covers it.
explains: []
evidence:
  - { source: "{node:node}", text: "-{name}: first in frame {first_frame}" }
falsepositives:
  - "It ended right after the capture did."
references:
  - "https://redis.io/docs/latest/develop/reference/protocol-spec/#simple-errors"
fix:
  - advice: |
      Capture for longer, or examine the node itself:
        rcdoctor scan {node}
tests:
  - name: every MGET of a short capture fails
    given:
      traffic_error: &errors [{ client: c, node: "h:1", command: MGET, code: TRYAGAIN, count: 20, first_frame: 2, last_frame: 41 }]
      traffic_command: [{ client: c, node: "h:1", command: MGET, calls: 20, last_frame: 40 }]
    expect: [{ name: TRYAGAIN }]
  - name: later calls succeed
    given: { traffic_error: *errors, traffic_command: [{ client: c, node: "h:1", command: MGET, calls: 25, last_frame: 50 }] }
    expect: []
