title: Some nodes announce a host name and others do not
severity: warning
applies: ">=7.0"
for: cluster
key: [node]
subjects: [node]
sql: |
  WITH named AS MATERIALIZED (
    SELECT COUNT(*) AS nodes, MIN(o.node) AS node, MIN(o.value) AS name
    FROM config AS o
    WHERE o.origin = 'live' AND o.name = 'cluster-announce-hostname' AND o.value <> ''
  )
  SELECT h.node AS node, o.nodes AS named, o.node AS other, o.name AS example
  FROM config AS h
  JOIN node AS n ON n.node = h.node AND n.known_nodes > 1
  JOIN named AS o ON o.nodes > 0
  WHERE h.origin = 'live' AND h.name = 'cluster-announce-hostname' AND h.value = ''
message: "{node:node} does not announce a host name, but {named:plural(other node does|other nodes do)}"
impact: "Clients that need host names, for example to verify TLS certificates, can't use this node."
explain: |
  cluster-announce-hostname is sent to clients along with the address (7.0+). It is useful only if every node has one.
  To check manually: CLUSTER NODES shows the name after the bus port for some nodes and not for others.
breaks: [saved_settings]
evidence:
  - { node: node, config: cluster-announce-hostname }
  - { node: other, config: cluster-announce-hostname }
falsepositives:
  - "Host names are currently being configured one node at a time."
references: ["https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/"]
fix:
  - advice:
      - text: Set NEW_HOSTNAME to the host name of {node}, and make the node announce it. For comparison, another node
          announces "{example}".
        set: cluster-announce-hostname {NEW_HOSTNAME}
