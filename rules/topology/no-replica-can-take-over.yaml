title: A master has no replica that is eligible for failover
severity: warning
basis: observation
obstacles: [no_candidate]
key: [master]
subjects: { master: shard, replica: about }
confirm: 2s
sql: |
  SELECT t.master AS master, MIN(t.replica) AS replica, COUNT(*) AS replicas,
    GROUP_CONCAT(t.replica || ' ' || t.obstacle, ', ') AS obstacles,
    MAX(IIF(t.obstacle = 'no-data' AND c.value = '0', 'unsynced_candidate', NULL)) AS "case"
  FROM takeover AS t
  JOIN shard AS s ON s.master = t.master AND s.master_alive = 1 AND s.live_replicas > 0
  LEFT JOIN config AS c ON c.name = 'cluster-replica-validity-factor' AND c.node = t.replica AND c.origin = 'live'
  GROUP BY t.master
  HAVING SUM(t.eligible) = 0 AND SUM(t.obstacle IN ('syncing', 'out-of-reach')) = 0
    -- Skip shards whose failover is blocked only by a lack of votes, because other rules report that the cluster has
    -- too few running masters.
    AND SUM(t.obstacle <> 'no-majority') > 0
message: "The master {master:node} has {replicas:plural(replica, which is not|replicas, but none is)} eligible for
  automatic failover"
impact: "If {master:node} fails, its slots stay down."
explain: |
  rcdoctor simulates the failure of each master. It looks for a replica that responds, looks healthy to the other nodes,
  is allowed to start an election, has sufficiently recent data, and would get votes from a majority of the masters that
  own slots. This shard has no such replica. cluster_state is still ok. The reason is shown after each replica:
  not-answering, failed-in-view, failover-disabled, no-data (never synced since its start), too-old, no-majority.
  With cluster-replica-validity-factor 0, Redis 7.2.11 and 8.8.0 and Valkey 9.1.0 promote even a replica that has never
  synced.
symptom_of: [failover]
evidence:
  - { source: "simulated failover", text: "{obstacles}" }
falsepositives:
  - "A replica is performing its initial sync or a full sync, and will be ready soon."
  - "The shard has no replicas, which may be intentional. See orphaned-master."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/"
  - "src/cluster.c (cluster_legacy.c from 7.2 on)"
fix:
  - advice:
      - text: Find out why no replica can be promoted, and fix the cause before you stop the master.
        rcdoctor: why "no failover" {master}
cases:
  unsynced_candidate:
    title: A failover would promote a replica that has never synced
    severity: error
    harm: later
    message: "No replica of {master:node} has synced since its start, but cluster-replica-validity-factor 0 still allows
      a promotion"
    impact: "If {master:node} fails, an empty or outdated replica takes its place, and replaces the master's dataset."
