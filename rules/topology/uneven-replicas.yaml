title: Replicas are unevenly distributed
severity: notice
fix_kind: choice
for: cluster
key: [master]
subjects: { master: shard }
sql: |
  SELECT s.master AS master, s.master_id AS master_id, s.live_replicas AS replicas, d.master AS donor,
    d.live_replicas AS donor_replicas
  FROM shard AS s
  JOIN shard AS d ON d.master = (SELECT o.master FROM shard AS o ORDER BY o.live_replicas DESC, o.master LIMIT 1)
  -- Moving a replica improves the balance only if one master has at least two more replicas than another.
  WHERE s.master_alive = 1 AND s.live_replicas > 0 AND d.live_replicas >= s.live_replicas + 2
message: "The master {master:node} has only {replicas:plural(replica)}, while the master {donor:node} has
  {donor_replicas:plural(replica)}"
impact: "The shard with fewer replicas tolerates fewer node failures."
explain: |
  Each shard survives as many failures as it has replicas. If one shard has at least two more replicas than another,
  reassigning a replica makes the cluster more resilient at no cost.
evidence:
  - { source: "CLUSTER NODES", text: "replicas: {replicas} of {master}, {donor_replicas} of {donor}" }
falsepositives:
  - "The extra replicas are intended for replica migration or for reads on a busy shard."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/scaling/"
fix:
  - title: "reassign a replica from the shard that has the most replicas"
    risk: disruptive
    procedure: add-replica
  - advice:
      - text: Check that {donor} is healthy, then move one of its replicas to {master}. A full sync replaces the
          replica's dataset.
      - if: donor.replica
        on: donor.replica
        run: CLUSTER REPLICATE {master_id}
