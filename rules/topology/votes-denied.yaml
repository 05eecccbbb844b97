title: Masters deny a replica their votes
severity: critical
applies: ">=3.0"
for: cluster
key: [master]
subjects: { master: shard, replica: about }
confirm: 2s
sql: |
  SELECT s.master AS master, s.slots AS slots, s.slot_count AS slot_count, r.node AS replica, MIN(e.node) AS voter,
    COUNT(DISTINCT e.node) AS voters, MAX(e.recent_count) AS times, e.text AS text, e.file AS file,
    CASE WHEN e.text LIKE '%> reqEpoch%' OR e.text LIKE '%> reqConfigEpoch%' THEN ', because it missed the latest config epoch of its master' ELSE '' END AS why
  FROM shard AS s
  JOIN member AS r ON r.master = s.master
  JOIN log_event AS e ON e.kind = 'vote-denied' AND e.subject_id = r.id AND e.age_seconds < 300
  WHERE s.master_alive = 0
  GROUP BY s.master
  -- Once by several masters, or again and again.
  HAVING SUM(e.recent_count) >= 2
message: "{replica:node} can't take over from {master:node}, which is down: {voters:plural(master)} denied it their votes{why}"
impact: "{slot_count:plural(slot)} ({slots:slots}) are down, although a replica is available"
explain: |
  A replica needs the votes of most masters. A master votes once in an epoch, only for a replica whose master it thinks is dead, and only if the replica
  knows the newest config epoch of its slots. A replica that missed the last change of its shard asks with an old epoch, and is denied forever.
  By hand: "Failover auth denied" in the logs of the masters says why.
explains:
  - topology/failover-stuck
  - topology/node-down
  - topology/failover-churn
  - clients/clusterdown-errors
evidence:
  - { source: "{file}", text: "{text}" }
falsepositives:
  - "An election under way: the next one may succeed."
references:
  - "valkey-io/valkey#2169"
fix:
  - advice: |
      If {master} has an AOF, restart it, and no election is needed. Otherwise let the replica take the slots without votes; what it had not received is
      lost:
        redis-cli -u redis://{replica} CLUSTER FAILOVER TAKEOVER
tests:
  - name: an old epoch
    given:
      shard: [{ master: "h:1", slots: "0-5", slot_count: 6, master_alive: 0 }]
      member: [{ id: r, node: "h:4", role: replica, master: "h:1", answered: 1 }]
      log_event:
        - { node: "h:2", file: /l, kind: vote-denied, subject_id: r, recent_count: 9, age_seconds: 5, text: "Failover auth denied" }
        - { node: "h:3", file: /l, kind: vote-denied, subject_id: r, recent_count: 9, age_seconds: 5, text: "Failover auth denied" }
    expect: [{ master: "h:1", replica: "h:4", voters: 2 }]
  - name: the master lives, or it was one vote, or long ago
    given:
      shard: [{ master: "h:1", master_alive: 1 }, { master: "h:2", master_alive: 0 }]
      member:
        - { id: r, node: "h:4", role: replica, master: "h:1", answered: 1 }
        - { id: q, node: "h:5", role: replica, master: "h:2", answered: 1 }
      log_event:
        - { node: "h:3", file: /l, kind: vote-denied, subject_id: r, recent_count: 9, age_seconds: 5, text: x }
        - { node: "h:6", file: /l, kind: vote-denied, subject_id: q, recent_count: 1, age_seconds: 5, text: x }
        - { node: "h:7", file: /l, kind: vote-denied, subject_id: q, recent_count: 9, age_seconds: 900, text: x }
    expect: []
  - name: they voted for it
    given:
      shard: [{ master: "h:1", master_alive: 0 }]
      member: [{ id: r, node: "h:4", role: replica, master: "h:1", answered: 1 }]
      log_event: [{ node: "h:3", file: /l, kind: vote-granted, subject_id: r, recent_count: 9, age_seconds: 5, text: x }]
    expect: []
