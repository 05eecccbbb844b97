title: Clients are sent to "?" instead of a node, because it has no host name
severity: critical
applies: ">=7.0"
for: cluster
key: [node]
subjects: [node]
sql: |
  WITH held AS MATERIALIZED (
    SELECT h.node AS node, h.value AS name FROM config AS h
    WHERE h.origin = 'live' AND h.name = 'cluster-announce-hostname' AND h.node IN (SELECT n.node FROM node AS n WHERE n.known_nodes > 1)
  )
  SELECT h.node AS node, COUNT(*) AS tellers, MIN(t.node) AS teller, (SELECT MIN(o.name) FROM held AS o WHERE o.name <> '') AS example
  FROM config AS t
  CROSS JOIN held AS h ON t.origin = 'live' AND t.name = 'cluster-preferred-endpoint-type' AND t.value = 'hostname' AND t.node <> h.node
  -- Where most have no name, telling names is the mistake: moved-question-mark.
  WHERE h.name = '' AND (SELECT COUNT(*) FROM held AS o WHERE o.name <> '') * 2 > (SELECT COUNT(*) FROM held)
  GROUP BY h.node
message: "{node:node} announces no host name, and {tellers:plural(node gives|nodes give)} clients host names only: clients are sent to \"?\""
impact: "a client that asks another node for keys of {node:node} gets MOVED with a question mark as the host, and fails"
explain: |
  With cluster-preferred-endpoint-type hostname a node tells clients the names that the others announce. One that announces none
  becomes a question mark in MOVED and CLUSTER SLOTS.
  By hand: CLUSTER SLOTS on another node.
explains:
  - network/moved-question-mark
  - network/hostname-missing-or-stale
  - network/hostname-unresolvable
  - config/running-differs-from-file
evidence:
  - { source: "{node:node} CONFIG GET cluster-announce-hostname", text: "cluster-announce-hostname \"\"" }
  - { source: "{teller:node} CONFIG GET cluster-preferred-endpoint-type", text: "cluster-preferred-endpoint-type \"hostname\"" }
falsepositives:
  - "A node that is being set up, and gets its name in a moment."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/scaling/"
fix:
  - advice: |
      Give it a name that resolves to it, like the others, for example {example}:
        redis-cli -u redis://{node} CONFIG SET cluster-announce-hostname NAME
        redis-cli -u redis://{node} CONFIG REWRITE
tests:
  - name: one of three
    given:
      config:
        - { node: "h:1", name: cluster-announce-hostname, value: a, origin: live }
        - { node: "h:2", name: cluster-announce-hostname, value: b, origin: live }
        - { node: "h:3", name: cluster-announce-hostname, value: "", origin: live }
        - { node: "h:1", name: cluster-preferred-endpoint-type, value: hostname, origin: live }
      node: [{ node: "h:1", known_nodes: 3 }, { node: "h:2", known_nodes: 3 }, { node: "h:3", known_nodes: 3 }]
    expect: [{ node: "h:3", tellers: 1, teller: "h:1", example: a }]
  - name: clients are told addresses
    given:
      config:
        - { node: "h:1", name: cluster-announce-hostname, value: a, origin: live }
        - { node: "h:2", name: cluster-announce-hostname, value: b, origin: live }
        - { node: "h:3", name: cluster-announce-hostname, value: "", origin: live }
        - { node: "h:1", name: cluster-preferred-endpoint-type, value: ip, origin: live }
      node: [{ node: "h:1", known_nodes: 3 }, { node: "h:2", known_nodes: 3 }, { node: "h:3", known_nodes: 3 }]
    expect: []
