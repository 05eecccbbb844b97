title: A master is down, and too few masters remain to authorize a failover
severity: critical
client_effect: slots_down
for: cluster
key: [master]
subjects: { master: shard }
confirm: 2s
sql: |
  SELECT s.master AS master, s.slots AS slots, s.slot_count AS slot_count, s.live_replicas AS live_replicas,
    (SELECT COUNT(*) FROM shard AS o) AS owners, a.lasting AS lasting
  FROM shard AS s
  LEFT JOIN absent_member AS a ON a.node = s.master
  WHERE s.master_alive = 0 AND s.live_replicas > 0 AND (SELECT COUNT(*) FROM shard AS o) < 3
message: "The master {master:node} is down and cannot fail over: the cluster has only {owners:plural(master)} with
  slots, so no majority is left to elect a
  replica"
impact: "Requests for {slot_count:plural(slot)} ({slots:slots}) fail until the master returns, although a replica is
  running."
explain: |
  To be promoted, a replica needs votes from a majority of the masters that own slots. The failed master counts toward
  the total. With only one or two such masters, no majority remains, so even a healthy replica is never promoted.
  To check manually: CLUSTER INFO shows cluster_size below 3, and the log of the replica repeats that it is waiting for
  votes.
breaks: [responses, election]
explains: [topology/node-down, topology/machine-unreachable, topology/too-few-masters]
evidence:
  - { source: "CLUSTER NODES",
      text: "{master} is down, {live_replicas:plural(replica)} alive, {owners:plural(owner)} of slots" }
falsepositives:
  - "A third master owns slots, and the election is only slow."
references:
  - "redis/redis#6424"
  - "https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/"
fix:
  - advice:
      - text: Start the master only if its data files are current, because the replicas will copy the master's dataset.
      - text: If the master's data is lost or outdated, keep the master stopped and review the plan for promoting a
          replica. Writes that were not replicated will be lost.
        rcdoctor: fix {all.seed} --gone {master}
      - text: After the recovery, spread the slots over at least three masters so that the next failover is automatic.
