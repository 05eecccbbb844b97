title: A replica tries to replicate from itself
severity: error
for: cluster
key: [node]
subjects: [node]
sql: |
  SELECT n.node AS node, r.master_host AS master_host, r.master_port AS master_port, m.master_id AS master_id
  FROM replication AS r
  JOIN node AS n ON n.node = r.node AND n.host = r.master_host AND n.port = r.master_port
  LEFT JOIN member AS m ON m.node = n.node
message: "{node:node} tries to replicate from {master_host}:{master_port}, which is its own address"
impact: "The replica can never sync, so its shard has one fewer working replica."
explain: |
  A replica identifies its master by node ID, and the address of that ID comes from gossip. If the master announces an
  address that belongs to the replica, or has been reassigned to the replica, the replica connects to itself and is
  refused.
  To check manually: INFO replication shows the replica's own address as master_host and master_port.
symptom_of: [address]
breaks: [replication]
explains: [replication/replica-wrong-master-address]
evidence:
  - { node: node, info: master_host }
  - { node: node, info: master_port }
falsepositives:
  - "Two hosts with the same address in separate networks, seen from one of them."
references:
  - "redis/redis#2420"
  - "redis/redis#11918"
fix:
  - advice:
      - text: Correct cluster-announce-ip and cluster-announce-port on the master, which must not announce the replica's
          address.
      - text: Then reconnect the replica to its master.
        run: CLUSTER REPLICATE {master_id}
