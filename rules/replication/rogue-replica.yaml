title: An unknown replica syncs from a cluster node
severity: warning
basis: observation
for: cluster
key: [node, replica]
subjects: [node, replica]
confirm: 2s
optional: [address_claim, client, replica_link]
sql: |
  SELECT a.node AS node, a.replica AS replica, a.state AS state, a.host AS host,
    IIF(a.port = 0, 'tap', NULL) AS "case"
  FROM attached_replica AS a
  WHERE a.member = 0 AND a.state = 'online'
    -- A backup tool announces no port either, but disconnects once it has the RDB file.
    AND (a.port IS NOT 0 OR a.node IN (SELECT c.node FROM client AS c
      WHERE c.kind = 'replica' AND c.host = a.host AND c.age_seconds >= 5))
    -- A member may announce another address to its master than to the cluster.
    AND (SELECT COUNT(*) FROM attached_replica AS o WHERE o.node = a.node AND o.state = 'online')
      > (SELECT COUNT(*) FROM replica_link AS l JOIN member AS m ON m.node = l.node AND m.observers > 0
        WHERE l.master = a.node AND l.status = 'up')
    AND EXISTS (SELECT 1 FROM member AS m WHERE m.observers > 0)
    -- A replica listed in CLUSTER NODES is a member, even if rcdoctor reaches it at another (forwarded) address.
    AND a.replica NOT IN (SELECT c.address FROM address_claim AS c)
message: "{replica} replicates from {node:node}, but is not a member of the cluster"
impact: "A server outside the cluster receives all data of this shard. It also counts toward min-replicas-to-write."
explain: |
  Any server that has the password can connect with REPLICAOF and receive the entire dataset. The cluster does not
  monitor such a replica and cannot promote it. Migration and capture tools do this on purpose.
  To check manually: compare the slave0… lines in INFO replication with CLUSTER NODES.
explains: [topology/orphaned-master]
evidence:
  - { source: "{node:node} INFO replication", text: "{replica}, {state}" }
falsepositives:
  - A node that was removed with CLUSTER FORGET (which propagates to all nodes since 7.2) is also reported. Add it again
    with CLUSTER MEET.
  - "A known disaster recovery replica or change data capture tool. Mute the finding for that address."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/replication/"
fix:
  - advice:
      - text: Find out who runs {replica}. It may be a backup or migration tool.
        run: CLIENT LIST TYPE slave
      - text: >-
          If the replica is unauthorized, change the password on all nodes, and then close its connection. Replace
          CLIENT_ID with the connection's ID from CLIENT LIST.
        run: CLIENT KILL ID {CLIENT_ID}
cases:
  tap:
    explains: []
    message: "A client on {host} replicates from {node:node} without announcing a port, as redis-cli --replica does"
