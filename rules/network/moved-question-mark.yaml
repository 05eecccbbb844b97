title: Clients are redirected to "?"
severity: critical
applies: ">=7.0"
for: cluster
key: [node]
subjects: [node]
sql: |
  WITH nameless AS MATERIALIZED (
    SELECT h.node AS node
    FROM config AS h
    JOIN node AS n ON n.node = h.node AND n.known_nodes > 1
    WHERE h.origin = 'live' AND h.name = 'cluster-announce-hostname' AND h.value = ''
    -- A single one without a name is nameless-node.
    AND (SELECT COUNT(*) FROM config AS o WHERE o.origin = 'live' AND o.name = 'cluster-announce-hostname' AND o.value <> '') * 2
      <= (SELECT COUNT(*) FROM config AS o WHERE o.origin = 'live' AND o.name = 'cluster-announce-hostname')
  ),
  teller AS MATERIALIZED (
    SELECT t.node AS node FROM config AS t
    WHERE t.origin = 'live' AND t.name = 'cluster-preferred-endpoint-type' AND t.value = 'hostname'
  )
  SELECT t.node AS node, COUNT(*) AS nameless, MIN(h.node) AS other
  FROM teller AS t
  JOIN nameless AS h ON h.node <> t.node
  GROUP BY t.node
message: "{node:node} gives clients host names only, and {nameless:plural(node has|nodes have)} none, for example {other:node}"
impact: "clients that ask it for keys of the nameless nodes get MOVED with a question mark as the host, and fail"
explain: |
  cluster-preferred-endpoint-type hostname makes a node name the others by their cluster-announce-hostname in redirections and
  in CLUSTER SLOTS. A node that has announced none appears as "?". Nothing else shows it: the nodes use addresses among themselves.
  By hand: CLUSTER SLOTS on this node shows "?" for others.
explains:
  - config/running-differs-from-file
evidence:
  - { node: node, config: cluster-preferred-endpoint-type }
  - { node: other, config: cluster-announce-hostname }
falsepositives:
  - "Host names are set on all nodes."
  - "The endpoint type is ip."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/"
fix:
  - title: "make {node} give clients addresses instead of host names"
    risk: safe
    on: node
    run: [CONFIG, SET, cluster-preferred-endpoint-type, ip]
    undo: [CONFIG, SET, cluster-preferred-endpoint-type, hostname]
    check: { gone_within: 5s }
  - { title: "persist the change on {node}", risk: safe, on: node, run: [CONFIG, REWRITE] }
  - advice: |
      If clients need host names (TLS certificates, names that are resolved differently outside), announce one on each node instead:
        redis-cli -u redis://{other} CONFIG SET cluster-announce-hostname NAME
        redis-cli -u redis://{other} CONFIG REWRITE
tests:
  - name: names are wanted, one node has none
    given:
      config:
        - { node: "h:9001", name: cluster-preferred-endpoint-type, value: hostname, origin: live }
        - { node: "h:9001", name: cluster-announce-hostname, value: a.example, origin: live }
        - { node: "h:9002", name: cluster-announce-hostname, value: "", origin: live }
      node:
        - { node: "h:9001", known_nodes: 2 }
        - { node: "h:9002", known_nodes: 2 }
    expect: [{ node: "h:9001", nameless: 1, other: "h:9002" }]
  - name: all have names
    given:
      config:
        - { node: "h:9001", name: cluster-preferred-endpoint-type, value: hostname, origin: live }
        - { node: "h:9001", name: cluster-announce-hostname, value: a.example, origin: live }
        - { node: "h:9002", name: cluster-announce-hostname, value: b.example, origin: live }
      node:
        - { node: "h:9001", known_nodes: 2 }
        - { node: "h:9002", known_nodes: 2 }
    expect: []
  - name: addresses are told, names do not matter
    given:
      config:
        - { node: "h:9001", name: cluster-preferred-endpoint-type, value: ip, origin: live }
        - { node: "h:9002", name: cluster-announce-hostname, value: "", origin: live }
      node:
        - { node: "h:9001", known_nodes: 2 }
        - { node: "h:9002", known_nodes: 2 }
    expect: []
