title: A master restarted with a different address
severity: warning
basis: inferred_cause
rests_on: the port and the uptime of the new server
for: replication
key: [node]
subjects: { node: node, old: shard }
confirm: 2s
optional: [command_stat]
sql: |
  SELECT n.node AS node, MIN(d.node) AS old, n.host AS host, n.port AS port, n.uptime_seconds AS uptime_seconds,
    (SELECT MIN(r.node) FROM member AS r JOIN node AS k ON k.node = r.node
      WHERE r.master = d.node HAVING MAX(k.keys) <= COALESCE(n.keys, 0)) AS replica,
    (SELECT MIN(r.node) FROM member AS r JOIN node AS k ON k.node = r.node WHERE r.master = d.node
      AND k.keys > COALESCE(n.keys, 0)) AS fuller,
    CASE m.role WHEN 'replica' THEN m.master END AS successor,
    (SELECT GROUP_CONCAT(r.node, ' ') FROM member AS r WHERE r.master = d.node) AS replicas
  FROM node AS n
  JOIN replication AS p ON p.node = n.node AND p.role = 'master' AND p.replicas = 0
  JOIN node AS d ON d.port = n.port AND d.host <> n.host AND is_connect_failure(d.state)
    -- A host name that does not resolve shows a fault of DNS, and not a new address.
    AND d.state <> 'unresolvable'
  JOIN member AS m ON m.node = d.node AND m.elsewhere IS NOT 1
  -- A master gets a new address by restarting, so a moved master should be the most recently started server.
  WHERE n.uptime_seconds < (SELECT MIN(o.uptime_seconds) FROM node AS o WHERE o.node <> n.node)
    -- The replicas notice the loss of their master within repl-timeout, which is 60 seconds by default.
    AND NOT EXISTS (SELECT 1 FROM replica_link AS l WHERE l.master = d.node AND n.uptime_seconds > l.down_seconds + 70)
    -- A server that has run REPLICAOF is a promoted replica.
    AND n.node NOT IN (SELECT c.node FROM command_stat AS c WHERE c.command IN ('replicaof', 'slaveof'))
    AND n.node NOT IN (SELECT r.master FROM member AS r WHERE r.master IS NOT NULL)
    AND NOT EXISTS (SELECT 1 FROM member AS k WHERE k.node = n.node AND k.observers > 0)
  GROUP BY n.node
  -- If several members with this port are down, nothing shows which of them has moved.
  HAVING COUNT(DISTINCT d.node) = 1
message: >-
  {node:node} is probably the server that ran at {old:address}. It now runs as a separate master, and the other servers
  still use the old address
impact: "The master has no replicas, so writes to it do not reach the other servers."
explain: |
  Replicas and Sentinels know a server only by its address. A container that is recreated gets a new address, and the
  replicas and Sentinels are not notified. This server started after all others, has the port of a missing server, and
  has no replicas or Sentinels.
breaks: [address]
explains: [replication/master-down, topology/replica-node-down]
evidence:
  - { source: "{node:node} INFO", text: "role:master, no replicas, started {uptime_seconds:duration} ago" }
  - { source: "connect to {old:address}", text: "fails" }
falsepositives:
  - "An unrelated server that was included in the same scan."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/sentinel/#ip-addresses-and-dns-names"
fix:
  - advice:
      - text: >-
          Confirm that {node} is the server that ran at {old}. Back up any server before you make it a replica, because
          the sync replaces its dataset.
        rcdoctor: backup {node} backup-{node.port}
      - text: If {node} has the current data, point each replica at the new address.
        if: [replica, not successor]
        on: replicas
        run: REPLICAOF {host} {port}
      - on: replicas
        run: CONFIG REWRITE
      - text: >-
          The replica {fuller} has more keys than {node}. Promote the replica with the newest data, and make {node} a
          replica of that server.
        if: not successor
      - text: Make the moved server a replica of the current master, {successor}.
        run: REPLICAOF {successor.host} {successor.port}
      - run: CONFIG REWRITE
      - text: If addresses change at every start, use host names instead (6.2 and later).
