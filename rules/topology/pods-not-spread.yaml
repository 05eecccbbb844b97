title: All pods may be scheduled on the same host
severity: warning
basis: observation
harm: later
key: [deployment]
subjects: [node]
sql: |
  SELECT c.deployment AS deployment, MIN(c.node) AS node, c.workload AS workload, c.source AS place, COUNT(*) AS pods
  FROM container AS c
  WHERE c.spread = 0 AND c.replicated = 1
  GROUP BY c.deployment
  HAVING COUNT(*) > 1
message: "All {pods:plural(pod)} may be scheduled on the same host, because the workload \"{workload}\" sets neither
  podAntiAffinity nor topologySpreadConstraints ({place})"
impact: "If that host fails or is drained, a master and its replicas may go down together."
explain: |
  The scheduler prefers to spread pods, but does not guarantee it. Only podAntiAffinity or topologySpreadConstraints
  force these pods onto different hosts.
  To check manually: kubectl get pods -o wide.
evidence: [{ source: "{place}", text: "neither podAntiAffinity nor topologySpreadConstraints" }]
falsepositives:
  - "The Kubernetes cluster has only one host, or the scheduler is configured with default constraints."
references: ["https://kubernetes.io/docs/concepts/scheduling-eviction/topology-spread-constraints/"]
fix:
  - advice:
      - text: Add topologySpreadConstraints with topologyKey kubernetes.io/hostname to the pod template at {place}.
