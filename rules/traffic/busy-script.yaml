title: A script or a function keeps a node busy
severity: error
applies: ">=3.0"
key: [node]
subjects: [node]
sql: |
  SELECT e.node AS node, SUM(e.count) AS count, COUNT(DISTINCT e.client) AS clients, MIN(e.first_frame) AS first_frame,
    (
      SELECT MIN(c.client) FROM traffic_command AS c
      WHERE c.node = e.node AND c.command IN ('EVAL', 'EVALSHA', 'EVAL_RO', 'EVALSHA_RO', 'FCALL', 'FCALL_RO')
        AND (c.replies < c.calls OR c.max_us >= 1000000)
    ) AS culprit
  FROM traffic_error AS e
  WHERE e.code = 'BUSY'
  GROUP BY e.node
message: "{node:node} is busy with a script: {count:plural(refusal)} for {clients:plural(client)}, first in frame {first_frame}"
impact: "nothing else is answered on this node; if it lasts longer than the node timeout, the others may consider it down"
explain: |
  Scripts and functions run alone. After busy-reply-threshold (5 s) the server answers others with BUSY. Where the capture shows
  whose EVAL or FCALL has no answer at that time, it is named below.
explains:
  - traffic/slow-command
  - traffic/server-stall
evidence:
  - { source: "{node:node}", text: "-BUSY: first in frame {first_frame}" }
  - { source: "{culprit} to {node:node}", text: "EVAL or FCALL without an answer, or with a late one" }
falsepositives:
  - "The script may have begun before the capture."
references:
  - "https://redis.io/docs/latest/commands/script-kill/"
fix:
  - advice: |
      Kill it if it has not written yet; otherwise only SHUTDOWN NOSAVE ends it, after a failover:
        redis-cli -u redis://{node} SCRIPT KILL
        redis-cli -u redis://{node} FUNCTION KILL
tests:
  - name: an endless loop
    given:
      traffic_error: [{ client: 10.0.0.9, node: "10.0.0.1:7001", command: GET, code: BUSY, count: 3, first_frame: 5 }]
      traffic_command: [{ client: 10.0.0.8, node: "10.0.0.1:7001", command: EVAL, calls: 1, replies: 0 }, { client: 10.0.0.7, node: "10.0.0.2:7001", command: EVAL, calls: 1, replies: 0 }]
    expect: [{ node: "10.0.0.1:7001", count: 3, clients: 1, culprit: 10.0.0.8 }]
  - name: it came back late, another script was quick
    given:
      traffic_error: [{ client: 10.0.0.9, node: "10.0.0.1:7001", command: GET, code: BUSY, count: 3, first_frame: 5 }]
      traffic_command: [{ client: 10.0.0.8, node: "10.0.0.1:7001", command: FCALL, calls: 1, replies: 1, max_us: 9000000.0 }, { client: 10.0.0.7, node: "10.0.0.1:7001", command: EVAL, calls: 1, replies: 1, max_us: 90.0 }, { client: 10.0.0.6, node: "10.0.0.1:7001", command: GET, calls: 1, replies: 0 }]
    expect: [{ culprit: 10.0.0.8 }]
  - name: loading
    given:
      traffic_error: [{ client: 10.0.0.9, node: "10.0.0.1:7001", command: GET, code: LOADING, count: 3, first_frame: 5 }]
    expect: []
