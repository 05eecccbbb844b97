title: Masters refuse to vote for a replica in a failover election
severity: critical
client_effect: slots_down
applies: ">=3.0"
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
tests:
  - name: an old epoch
    given:
      shard: [{ master: "h:1", slots: "0-5", slot_count: 6, master_alive: 0 }]
      member: [{ id: r, node: "h:4", master: "h:1" }]
      log_event:
        - { node: "h:2", file: /l, kind: vote-denied, subject_id: r, recent_count: 9, age_seconds: 5,
            text: "Failover auth denied" }
        - { node: "h:3", file: /l, kind: vote-denied, subject_id: r, recent_count: 9, age_seconds: 5,
            text: "Failover auth denied" }
    expect: [{ master: "h:1", replica: "h:4", voters: 2 }]
  - name: the master lives, or it was one vote, or long ago
    given:
      shard: [{ master: "h:1", master_alive: 1 }, { master: "h:2", master_alive: 0 }]
      member: [{ id: r, node: "h:4", master: "h:1" }, { id: q, node: "h:5", master: "h:2" }]
      log_event:
        - { node: "h:3", file: /l, kind: vote-denied, subject_id: r, recent_count: 9, age_seconds: 5, text: x }
        - { node: "h:6", file: /l, kind: vote-denied, subject_id: q, recent_count: 1, age_seconds: 5, text: x }
        - { node: "h:7", file: /l, kind: vote-denied, subject_id: q, recent_count: 9, age_seconds: 900, text: x }
    expect: []
  - name: they voted for it
    given:
      shard: [{ master: "h:1", master_alive: 0 }]
      member: [{ id: r, node: "h:4", master: "h:1" }]
      log_event:
        - { node: "h:3", file: /l, kind: vote-granted, subject_id: r, recent_count: 9, age_seconds: 5, text: x }
    expect: []
  - name: in a capture, two of three masters are dead
    given:
      traffic_event:
        - { kind: election, node: "h4:7001", epoch: 7, frame: 10, seconds: 3.0 }
        - { kind: election, node: "h4:7001", epoch: 8, frame: 50, seconds: 6.0 }
        - { kind: vote, node: "h1:7001", epoch: 7, frame: 11, seconds: 3.0 }
        - { kind: vote, node: "h1:7001", epoch: 5, frame: 2, seconds: 1.0 }
      bus_node:
        - { node: "h1:7001", slot_count: 5461, last_s: 9.0 }
        - { node: "h4:7001", slot_count: 0, last_s: 8.0 }
        - { node: "h9:7001", slot_count: 0, last_s: 8.0 }
    expect: [{ case: capture, replica: "h4:7001", elections: 2, epoch: 8, votes: 1, masters: 1, first_frame: 10 }]
  - name: in a capture, won, and one that came too late to tell
    given:
      traffic_event:
        - { kind: election, node: "h4:7001", epoch: 7, frame: 10, seconds: 3.0 }
        - { kind: promoted, node: "h4:7001", epoch: 7, frame: 12, seconds: 3.1 }
        - { kind: election, node: "h5:7001", epoch: 8, frame: 50, seconds: 7.5 }
      bus_node: [{ node: "h1:7001", slot_count: 5461, last_s: 9.0 }]
    expect: []
  - name: in a capture, it was master before and asks again
    given:
      traffic_event:
        - { kind: promoted, node: "h4:7001", epoch: 5, frame: 2, seconds: 0.1 }
        - { kind: manual_failover, node: "h4:7001", epoch: 7, frame: 10, seconds: 3.0 }
      bus_node: [{ node: "h1:7001", slot_count: 5461, last_s: 9.0 }]
    expect: [{ case: capture, replica: "h4:7001", elections: 1 }]
  - name: stated in pasted text or a log (vote-denied)
    given:
      reported_fault:
        - { node: "h:1", kind: vote-denied, text: x }
        - { node: "h:9", kind: other, text: x }
    expect: [{ case: reported, node: "h:1" }]
