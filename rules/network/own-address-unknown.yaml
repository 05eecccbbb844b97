title: A node does not know its own address
severity: warning
basis: observation
for: cluster
key: [node]
subjects: [node]
sql: |
  SELECT n.node AS node, IIF(is_loopback(n.host), NULL, n.host) AS node_ip, r.port AS port
  FROM client_route AS r
  JOIN node AS n ON n.node = r.node
  -- In CLUSTER SLOTS, an empty host means that the node does not know its own address.
  -- A NULL host has a different cause, which the rule network/moved-empty-host reports.
  WHERE r.endpoint = '' AND n.known_nodes = 1 AND n.slots_owned = 16384
  GROUP BY n.node
message: "{node:node} does not know its own address, and gives clients a slot map with an empty host"
impact: "Client libraries that use the empty host literally, such as phpredis, can't connect."
explain: |
  A node learns its address from the first message that another node sends it. A node that owns all slots and has never
  had a peer has no address, so CLUSTER SLOTS shows an empty host. Some libraries then use the host of their seed node,
  and others try to resolve the empty name. redis-cli works, which hides the fault.
breaks: [routing]
evidence:
  - { source: "{node:node} CLUSTER SLOTS", text: "host \"\", port {port}" }
falsepositives:
  - "The cluster has a single node, and all clients fall back to the seed node's host."
references:
  - "https://redis.io/docs/latest/commands/cluster-slots/"
fix:
  - advice:
      - text: Make the node announce the IP address at which clients reach it.
        set: cluster-announce-ip {NODE_IP}
