title: maxclients barely covers the cluster's own connections
severity: error
basis: observation
applies: ">=6.0"
for: cluster
key: [node]
subjects: [node]
sql: |
  SELECT n.node AS node, CAST(c.value AS INTEGER) AS max_clients, 2 * (n.known_nodes - 1) AS bus_connections,
    COALESCE(p.replicas, 0) AS replicas,
    CAST(c.value AS INTEGER) - 2 * (n.known_nodes - 1) - COALESCE(p.replicas, 0) AS places
  FROM node AS n
  -- CROSS JOIN makes SQLite read the node table first, which is the faster join order.
  CROSS JOIN config AS c ON c.node = n.node AND c.origin = 'live' AND c.name = 'maxclients'
  LEFT JOIN replication AS p ON p.node = n.node
  -- Reserve three connections for a new replica, an operator and rcdoctor.
  WHERE CAST(c.value AS INTEGER) < 2 * (n.known_nodes - 1) + COALESCE(p.replicas, 0) + 3
message: >-
  maxclients on {node:node} is only {max_clients:number}. The cluster bus alone needs {bus_connections} connections, and
  each replica needs one more
impact: >-
  After a restart of any node, the cluster bus may use up this node's connection limit. Clients, replicas and operators
  may then be unable to connect.
explain: |
  Since 6.0, maxclients counts the links of the cluster bus as well: two for each other node. Existing connections are
  kept, so a value that is too small causes problems only later. When connections are reestablished, the bus links use
  up the limit first. The number of connections available to clients is maxclients minus 2 × (nodes - 1) minus the
  replicas. CONFIG SET cannot help then, because no client can connect. To check manually, compare CONFIG GET maxclients
  with cluster_connections in INFO clients.
explains: [clients/maxclients-reached]
evidence:
  - { node: node, config: maxclients }
  - { node: node, info: cluster_connections }
  - { node: node, info: connected_clients }
falsepositives:
  - "The default of 10000, or any value with room for some clients."
references:
  - "redis/redis#7401"
  - "src/networking.c (acceptCommonHandler)"
fix:
  - advice:
      - text: Raise maxclients.
        set: maxclients 10000
      - text: If the node refuses the connection, set maxclients to 10000 in its config file. The setting takes effect
          at the next start.
