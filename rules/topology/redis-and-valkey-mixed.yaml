title: The cluster mixes Redis 8 and Valkey nodes
severity: error
basis: observation
client_effect: wrong_address
blocks: [promotion]
applies: ">=8.0"
for: cluster
key: [node]
subjects: [node]
sql: |
  -- When a node list contains a garbled address, rcdoctor records the host as not-an-address.invalid.
  WITH misread AS (
    SELECT p.node AS node FROM probe AS p WHERE p.target GLOB 'not-an-address.invalid:*'
    UNION
    SELECT n.node FROM node AS n WHERE n.host = 'not-an-address.invalid'
  )
  SELECT m.node AS node, MIN(v.node) AS valkey_node, v.version AS valkey_version,
    IIF(m.node GLOB 'not-an-address.invalid:*', 'unknown', m.node) AS who
  FROM misread AS m
  JOIN node AS v ON v.flavour = 'valkey'
  GROUP BY m.node
message: "Valkey nodes misread the address of {who}, because Redis 8 and Valkey use incompatible cluster bus extensions"
impact: "Valkey nodes redirect clients to a wrong address for the Redis node. These clients cannot connect, although
  cluster_state is ok."
words:
  who:
    unknown: "a Redis node"
explain: |
  Redis and Valkey have extended the cluster bus separately since 7.2, and give different meanings to the same extension
  type. A Valkey node interprets unrelated data from a Redis 8 node as the address that clients should use, and puts it
  into MOVED and CLUSTER SLOTS. No DNS entry or setting corrects that. rcdoctor shows not-an-address.invalid instead of
  that data.
  To check manually: CLUSTER NODES on a Valkey node lists the Redis nodes with 40 hex digits as their host.
explains: [operations/mixed-versions, network/hostname-unresolvable, network/unreachable-from-here,
  topology/machine-unreachable, topology/endpoint-collision]
evidence:
  - { source: "{valkey_node:node} CLUSTER NODES", text: "Valkey {valkey_version} has no valid host for {who}" }
falsepositives:
  - "Redis 7.2 or earlier runs alongside Valkey, for example during a migration. These versions are compatible."
references:
  - "src/cluster_legacy.h"
fix:
  - advice:
      - text: Use either Redis or Valkey on all nodes. If the nodes of one kind own all slots, the others can leave the
          cluster, at the cost of their copies of the data.
      - text: >-
          If Redis nodes and Valkey nodes both own slots, copy the keys to a separate cluster with a client and switch
          the applications to that cluster. Replication fails if the RDB formats are incompatible.
