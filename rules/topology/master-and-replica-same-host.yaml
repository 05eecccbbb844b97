title: A master and all its replicas are on the same host
severity: warning
basis: observation
data_loss: true
fix_kind: choice
harm: later
key: [master]
subjects: { master: shard }
sql: |
  SELECT s.master AS master, p.machine AS machine, COUNT(r.id) AS replicas, p.certain AS certain
  FROM shard AS s
  JOIN placement AS p ON p.node = s.master
  JOIN member AS r ON r.master_id = s.master_id AND r.answered = 1
  JOIN placement AS q ON q.node = r.node
  WHERE (SELECT COUNT(DISTINCT o.machine) FROM placement AS o) > 1
  GROUP BY s.master
  HAVING SUM(q.machine <> p.machine) = 0
message: "The master {master:node} and all its replicas run on the same host, \"{machine}\""
impact: "If that host fails, the slots of the shard go down and their data may be lost."
words:
  certain: { "0": "inferred from the addresses", "1": "confirmed on the hosts" }
explain: |
  A replica protects against the loss of its master's host only if it runs on a different host. redis-cli --cluster
  create tries to place replicas this way, but adding nodes or failing over can later put both on one host.
  To check manually: compare the hosts of a master and its replicas in CLUSTER NODES.
evidence:
  - { source: "{certain}", text: "{master} and its replicas: {machine}" }
falsepositives:
  - "All nodes run on one host, as in a test cluster."
  - "Several hosts behind one announced address (NAT)."
references:
  - "redis/redis#3229"
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/scaling/"
fix:
  - title: "swap replicas with another shard"
    risk: disruptive
    procedure: swap-replicas
  - advice:
      - text: Start an empty node on another host, set NEW_NODE to its address, and add it as a replica.
        on: master
        cli: --cluster add-node {NEW_NODE} {master} --cluster-slave --cluster-master-id {master.id}
      - text: If you do not want to add a node, swap this shard's replica with another shard's replica that runs on a
          different host. Move one replica at a time, and wait until it has synced.
