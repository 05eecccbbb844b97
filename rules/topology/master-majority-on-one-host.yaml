title: At least half of the masters are on the same host
severity: warning
basis: observation
fix_kind: choice
harm: later
for: cluster
key: [machine]
subjects: []
sql: |
  SELECT p.machine AS machine, COUNT(*) AS here, (SELECT COUNT(*) FROM placement AS o WHERE o.owner = 1) AS owners,
    MIN(p.node) AS node
  FROM placement AS p
  WHERE p.owner = 1 AND (SELECT COUNT(DISTINCT o.machine) FROM placement AS o) > 1
  GROUP BY p.machine
  HAVING (SELECT COUNT(*) FROM placement AS o WHERE o.owner = 1) >= 3
    AND COUNT(*) >= (SELECT COUNT(*) FROM placement AS o WHERE o.owner = 1) - (SELECT COUNT(*) FROM placement AS o
      WHERE o.owner = 1) / 2
message: "{here} of {owners} masters run on the same host, \"{machine}\""
impact: "If that host fails, too few masters remain to authorize a failover, and the entire cluster goes
  down."
explain: |
  A failover requires votes from a majority of the masters that own slots. If a host fails and the remaining masters are
  not a majority, no replica can be promoted, wherever it runs. This imbalance develops over time: when a host is
  restarted for maintenance, its masters fail over to other hosts.
evidence:
  - { source: "CLUSTER NODES", text: "{here} of {owners} owners of slots: {machine}" }
falsepositives:
  - "All nodes run on one host, as in a test cluster."
  - "With two hosts this is unavoidable. At least one master must run on a third host."
references:
  - "redis/redis#6736"
  - "https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/"
fix:
  - title: "fail over masters to replicas on other hosts"
    risk: disruptive
    procedure: failover-elsewhere
  - advice:
      - text: Add replicas on other hosts until the cluster spans at least three hosts. Then review the plan for
          spreading the masters.
        rcdoctor: spread {all.seed}
