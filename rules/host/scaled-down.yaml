title: A StatefulSet was scaled down below the size of its cluster
severity: warning
basis: observation
blocks: [start]
for: cluster
key: [node]
subjects: [node]
sql: |
  WITH workload AS (
    SELECT p.workload AS name, MIN(p.namespace) AS namespace, MAX(p.wanted_pods) AS wanted, MAX(p.spare_claims) AS spare
    FROM pod AS p GROUP BY p.workload
  )
  SELECT m.node AS node, w.name AS workload, w.namespace AS namespace, w.wanted AS wanted, w.spare AS spare,
    w.wanted + w.spare AS former, (SELECT MAX(a.known_nodes) FROM node AS a) AS members,
    IIF(m.slot_count > 0, 'error', NULL) AS severity
  FROM member AS m
  JOIN node AS n ON n.node = m.node AND is_unreachable(n.state)
  JOIN workload AS w ON w.spare > 0
  WHERE m.elsewhere IS NOT 1 AND m.node NOT IN (SELECT p.node FROM pod AS p)
    AND members > (SELECT SUM(o.wanted) FROM workload AS o)
  GROUP BY m.node
message: "Cluster member {node:node} has no pod"
cause: the StatefulSet "{workload}" is scaled to {wanted:plural(pod)}, but the cluster has {members} members
impact: "Data that was stored only on the removed pods is unavailable. Their volumes still exist."
explain: |
  Kubernetes removes the pods with the highest ordinals, regardless of their roles, and the cluster is not notified. The
  volume claims are retained, so the same nodes return with their data when the StatefulSet is scaled up again.
breaks: [process]
explains: [topology/failover-stuck, topology/master-majority-lost]
evidence:
  - { source: "the StatefulSet {workload}", text: "replicas: {wanted}; {spare:plural(claim)} left by removed pods" }
falsepositives:
  - "The pods were removed intentionally, and only CLUSTER FORGET remains to be run."
references:
  - "https://kubernetes.io/docs/tasks/run-application/scale-stateful-set/"
fix:
  - advice:
      - text: Unless you meant to remove this node, scale the StatefulSet up again. Before you shrink a cluster, move
          the slots off the last pods and remove their nodes from the cluster.
        kubectl: scale statefulset {workload} --replicas {former}
