title: Masters refuse to vote for a replica in a failover election
severity: critical
client_effect: slots_down
for: cluster
key: [master]
subjects: { master: shard, replica: about }
confirm: 2s
sql: |
  SELECT s.master AS master, s.slots AS slots, s.slot_count AS slot_count, r.node AS replica, MIN(e.node) AS voter,
    COUNT(DISTINCT e.node) AS voters, MAX(e.recent_count) AS times, e.text AS text, e.file AS file,
    IIF(e.text LIKE '%> reqEpoch%' OR e.text LIKE '%> reqConfigEpoch%', 'old_epoch', 'other') AS why
  FROM shard AS s
  JOIN member AS r ON r.master = s.master
  JOIN log_event AS e ON e.kind = 'vote-denied' AND e.subject_id = r.id AND e.age_seconds < 300
  WHERE s.master_alive = 0
  GROUP BY s.master
  HAVING SUM(e.recent_count) >= 2
message: "The replica {replica:node} cannot replace its failed master {master:node}: {voters:plural(master)} refused to
  vote for the
  replica{why}"
impact: "Requests for {slot_count:plural(slot)} ({slots:slots}) fail, although a replica is available."
words:
  why:
    old_epoch: ", because its config epoch is out of date"
    other: ""
explain: |
  A replica needs votes from a majority of masters. A master votes once per epoch, only for a replica whose master it
  has marked as failed, and only if the replica knows the newest config epoch of its slots. A replica that missed the
  last change of its shard requests votes with an outdated epoch, and is always denied. An election also fails if too
  few masters are running, or if the request is lost on the cluster bus. The replica retries with a new epoch.
  To check manually: "Failover auth denied" in the logs of the masters shows why.
symptom_of: [election]
breaks: [election, service]
explains: [topology/node-down, topology/failover-churn]
replaces: [traffic/election-failed]
evidence:
  - { source: "{file}", text: "{text}" }
falsepositives:
  - "Elections are still in progress, and the next attempt may succeed."
  - "An election that another replica of the same master won."
references:
  - "valkey-io/valkey#2169"
  - "https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/"
fix:
  - advice:
      - text: Start the master only if its data files are current, because the replicas will copy the master's dataset.
      - text: If the master's data is lost or outdated, keep the master stopped and review the plan for promoting a
          replica. Writes that were not replicated will be lost.
        rcdoctor: fix {all.seed} --gone {master}
cases:
  capture:
    title: A replica requested failover votes but was not promoted
    severity: error
    key: [replica]
    subjects: [replica]
    parameters:
      seconds: { default: 2, unit: "s", meaning: "time that a capture must show after the last request" }
    client_effect: none
    sql: |
      SELECT e.node AS replica, COUNT(DISTINCT e.epoch) AS elections, MAX(e.epoch) AS epoch,
        MIN(e.frame) AS first_frame,
        (
          SELECT COUNT(*) FROM traffic_event AS v
          WHERE v.kind = 'vote' AND v.epoch IN (SELECT o.epoch FROM traffic_event AS o
            WHERE o.kind = 'election' AND o.node = e.node)
        ) AS votes,
        (SELECT COUNT(*) FROM bus_node AS b WHERE b.slot_count > 0) AS masters
      FROM traffic_event AS e
      WHERE e.kind IN ('election', 'manual_failover')
        AND NOT EXISTS (SELECT 1 FROM traffic_event AS p
          WHERE p.kind = 'promoted' AND p.node = e.node AND p.frame > e.frame)
      GROUP BY e.node
      HAVING MIN(e.seconds) + :seconds <= (SELECT MAX(n.last_s) FROM bus_node AS n)
    message: "The replica {replica:node} started {elections:plural(failover election)}, but the capture shows no
      promotion (latest epoch {epoch}, first request in frame {first_frame}). The capture contains {votes:plural(vote)},
      but may have missed some"
    impact: "If the master has failed, its slots are not served until a replica is promoted."
    evidence:
      - { source: "{replica:node}",
          text: "FAILOVER_AUTH_REQUEST: frame {first_frame}; {masters:plural(master)} with slots seen" }
    fix:
      - advice:
          - text: Make sure that a majority of the masters is running and reachable on the cluster bus. Then check
              whether anything still blocks the election.
            rcdoctor: why "no failover" {replica}
  reported:
    severity: warning
    key: [node]
    subjects: [node]
    sql: |
      SELECT r.node AS node, r.source AS source, r.text AS text
      FROM reported_fault AS r WHERE r.kind = 'vote-denied'
    message: "{node:node} refused to vote for a replica in a failover election. The message is \"{text}\""
    impact: "The replica is promoted only if it still gets the votes of a majority of the masters."
    evidence: [{ source: "{source}", text: "{text}" }]
    fix:
      - advice:
          - text: Read the reason at the end of the log message. If the reason is an old epoch, check the replica's
              cluster bus links to all masters.
            rcdoctor: scan {node}
