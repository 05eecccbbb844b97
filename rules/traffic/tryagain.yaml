title: Multi-key commands fail while a slot moves
severity: error
applies: ">=3.0"
key: [node]
subjects: [node]
parameters:
  seconds: { default: 5, unit: "s", meaning: "time for which TRYAGAIN belongs to a reshard" }
sql: |
  SELECT e.node AS node, SUM(e.count) AS count, COUNT(DISTINCT e.client) AS clients, CAST(MAX(e.seconds) AS INTEGER) AS seconds,
    MIN(e.first_frame) AS first_frame, COALESCE(GROUP_CONCAT(DISTINCT NULLIF(e.command, '(unknown)')), 'commands') AS commands
  FROM traffic_error AS e
  WHERE e.code = 'TRYAGAIN'
  GROUP BY e.node
  HAVING MAX(e.seconds) >= :seconds
message: "a slot of {node:node} has been half moved for {seconds:duration}, so {commands} with several keys fail with TRYAGAIN: {count:plural(time)}, first in frame {first_frame}"
impact: "these commands fail until the slot has moved"
explain: |
  The keys of one command are partly on the old and partly on the new owner of a migrating slot. In a running reshard this
  lasts moments for each slot; any longer means that the move has stalled, or that a huge key is being moved.
explains: []
evidence:
  - { source: "{node:node}", text: "{commands} answered -TRYAGAIN, {clients:plural(client)}: first in frame {first_frame}" }
falsepositives:
  - "Short bursts during a reshard."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/"
fix:
  - advice: |
      Check whether the move is progressing (redis-cli --cluster check {node}) and finish it:
        redis-cli --cluster fix {node}
tests:
  - name: seven seconds
    given:
      traffic_error: [{ client: 10.0.0.9, node: "10.0.0.1:7001", command: MGET, code: TRYAGAIN, count: 14, seconds: 6.5, first_frame: 5 }]
    expect: [{ node: "10.0.0.1:7001", count: 14, clients: 1, seconds: 6, commands: MGET }]
  - name: a short spell, another error
    given:
      traffic_error:
        - { client: 10.0.0.9, node: "10.0.0.1:7001", command: MGET, code: TRYAGAIN, count: 14, seconds: 4.5, first_frame: 5 }
        - { client: 10.0.0.9, node: "10.0.0.1:7001", command: MGET, code: CROSSSLOT, count: 14, seconds: 6.5, first_frame: 5 }
    expect: []
