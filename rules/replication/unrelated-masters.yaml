title: The pods of one workload are independent masters
severity: warning
basis: observation
for: replication
key: [workload, node]
subjects: [node]
confirm: 2s
optional: [pod]
sql: |
  SELECT p.workload AS workload, MIN(p.node) AS node, COUNT(*) AS masters, GROUP_CONCAT(p.pod, ', ') AS pods
  FROM replication AS r
  JOIN node AS n ON n.node = r.node
  JOIN pod AS p ON p.node = r.node
  -- Skip clusters, where several masters are normal.
  -- If cluster_enabled is unknown, skip masters with replicas, because they may belong to a cluster.
  WHERE r.role = 'master' AND p.workload IS NOT NULL AND COALESCE(n.cluster_enabled, r.replicas, 0) = 0
  GROUP BY p.namespace, p.workload, p.container
  HAVING COUNT(DISTINCT p.pod) > 1
message: 'The workload "{workload}" runs {masters:number} masters that do not replicate from each other'
impact: "If clients reach these pods through one Service, keys written on one connection may be missing on the next."
explain: |
  The replicas of a StatefulSet or a Deployment are copies of a pod, not replicas of a master. Without replicaof or
  cluster mode, each server starts as a master with its own dataset, and a Service spreads connections over all of them.
  To check manually: INFO replication shows role:master in more than one pod.
breaks: [routing]
evidence:
  - { source: "INFO replication", text: "role:master on {pods}" }
falsepositives:
  - "Clients address each pod by its own name, and shard the keys themselves."
  - "The pods are the masters of a cluster, and the pasted text does not show the cluster mode."
references: ["https://redis.io/docs/latest/operate/oss_and_stack/management/replication/"]
fix:
  - advice:
      - text: If the pods should have the same data, back up each master first. A server loses its dataset when it
          becomes a replica.
      - text: Then run a single pod, or start all pods but one with replicaof and send writes only to the master.
cases:
  manifest:
    basis: observation
    sql: |
      SELECT c.workload AS workload, MIN(c.node) AS node, COUNT(*) AS masters, c.source AS source
      FROM container AS c
      JOIN config_file AS f ON f.node = c.node AND f.role_unknown = 0
      WHERE c.platform = 'kubernetes' AND c.cluster_enabled = 0
        AND c.node NOT IN (SELECT a.node FROM configured_address AS a WHERE a.purpose = 'replicaof')
      GROUP BY c.source, c.workload, c.port
      HAVING COUNT(*) > 1
    message: 'The workload "{workload}" starts {masters:number} masters that do not replicate from each other'
    evidence: [{ source: "{source}", text: "{masters} pods without replicaof or cluster-enabled" }]
