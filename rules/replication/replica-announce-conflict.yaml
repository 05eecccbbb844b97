title: A replica announces two different addresses
severity: notice
fix_kind: choice
applies: ">=5.0"
for: cluster
key: [node]
subjects: [node]
sql: |
  WITH mine AS MATERIALIZED (
    SELECT r.node AS node, r.name AS name, r.value AS value, REPLACE(r.name, 'replica-', 'cluster-') AS cluster_name
    FROM config AS r
    WHERE r.origin = 'live' AND r.name IN ('replica-announce-ip', 'replica-announce-port') AND r.value NOT IN ('', '0')
  )
  SELECT m.node AS node, m.name AS name, m.value AS value, c.name AS cluster_name, c.value AS cluster_value
  FROM mine AS m
  CROSS JOIN config AS c ON c.node = m.node AND c.origin = 'live' AND c.name = m.cluster_name
  JOIN node AS n ON n.node = m.node AND n.known_nodes > 1
  WHERE m.value <> c.value
    AND NOT (c.value IN ('', '0') AND m.value IN (n.host, CAST(n.port AS TEXT)))
message: "{name} on {node:node} is \"{value}\", but {cluster_name} is \"{cluster_value}\""
impact: >-
  INFO replication and CLUSTER NODES show different addresses for the replica, which can confuse tools and operators.
explain: |
  In a cluster a node announces its address with cluster-announce-ip and -port. replica-announce-ip and -port are for
  replication without a cluster. In cluster mode, they change only the address that the master reports in INFO
  replication.
breaks: [saved_settings]
evidence:
  - { node: node, config: "replica-announce-ip" }
  - { node: node, config: "replica-announce-port" }
falsepositives:
  - "Only one of the two is set, and it matches the node's actual address."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/replication/"
fix:
  - title: "make {node} announce only one address"
    risk: safe
    on: node
    run: [CONFIG, SET, "{name}", "{cluster_value}"]
    undo: [CONFIG, SET, "{name}", "{value}"]
    check: { gone_within: 10s }
  - { title: "persist the change on {node}", risk: safe, on: node, run: [CONFIG, REWRITE] }
  - advice:
      - text: Clear {name}, because a cluster uses {cluster_name} instead.
        if: name = replica-announce-ip
        set: replica-announce-ip ""
      - text: Clear {name}, because a cluster uses {cluster_name} instead.
        if: name = replica-announce-port
        set: replica-announce-port 0
