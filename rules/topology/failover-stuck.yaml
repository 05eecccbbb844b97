title: A master is down, and automatic failover is blocked
severity: critical
basis: observation
fix_kind: repair
client_effect: slots_down
key: [master]
subjects: { master: shard, replica: about }
confirm: 2s
sql: |
  WITH stuck AS (
    SELECT s.master AS master, s.master_id AS master_id, s.slots AS slots, s.slot_count AS slot_count,
      GROUP_CONCAT(t.replica || ' ' || t.obstacle, ', ') AS obstacles,
      COALESCE(MIN(NULLIF(t.obstacle, 'no-data')), 'no-data') AS obstacle,
      MAX(EXISTS (SELECT 1 FROM connection_attempt AS c
        WHERE c.origin = t.replica AND c.target = s.master AND c.purpose = 'replication'
          AND c.layer IN ('login', 'permissions'))) AS is_login_refused
    FROM shard AS s
    JOIN takeover AS t ON t.master = s.master
    WHERE s.live_replicas > 0 AND (s.master_alive = 0
      -- With fewer than three masters, no majority can mark a master as failed.
      OR (SELECT COUNT(*) FROM shard) < 3 AND s.master IN (SELECT a.node FROM absent_member AS a WHERE a.suspected))
    GROUP BY s.master
    -- A replica that only rcdoctor can't reach may still be elected.
    HAVING SUM(t.eligible OR t.obstacle = 'out-of-reach') = 0
  ),
  denial AS (
    SELECT r.master AS master, e.file AS file, e.text AS text
    FROM log_event AS e JOIN member AS r ON r.id = e.subject_id
    WHERE e.kind = 'vote-denied' AND e.age_seconds < 300
    GROUP BY r.master
    -- One denial is normal if two replicas request votes at the same time.
    HAVING SUM(e.recent_count) >= 2
  )
  SELECT s.master AS master, s.slots AS slots, s.slot_count AS slot_count, s.obstacles AS obstacles,
    (SELECT COUNT(*) FROM shard) AS owners, d.file AS log, d.text AS text,
    -- Choose the replica with the highest replication offset, because the other replicas will sync from the new master.
    (SELECT o.replica FROM takeover AS o LEFT JOIN replication AS p ON p.node = o.replica WHERE o.master = s.master
      ORDER BY p.applied_offset DESC, o.replica LIMIT 1) AS replica,
    CASE WHEN (SELECT COUNT(*) FROM shard) < 3 THEN 'few_masters'
      WHEN s.obstacle = 'no-data' THEN 'unsynced' END AS "case",
    CASE WHEN s.obstacle = 'too-old' AND s.is_login_refused THEN 'login_refused'
      WHEN k.why IS NOT NULL THEN k.why
      WHEN s.master_id IN (SELECT u.id FROM unknown_member AS u) THEN 'forgotten'
      WHEN d.master IS NOT NULL THEN 'votes_denied' ELSE 'unknown' END AS why
  FROM stuck AS s
  LEFT JOIN known_obstacle AS k ON k.obstacle = s.obstacle
  LEFT JOIN denial AS d ON d.master = s.master
tables:
  known_obstacle:
    columns: [obstacle, why]
    rows:
      - [failover-disabled, disabled]
      - [too-old, too_old]
      - [no-data, no_data]
      - [no-majority, no_majority]
      - [failed-in-view, marked_failed]
message: "The master {master:node} is down, and none of its replicas can be promoted automatically"
cause: "{why}"
impact: "Requests for {slot_count:plural(slot)} ({slots:slots}) fail until you restore the master or fail over
  manually."
words:
  why:
    disabled: "failover is disabled by cluster-replica-no-failover"
    login_refused: "the replica's data is too old, because it could not authenticate to the master for a long time"
    too_old: "the replication link was down for too long"
    no_data: "no replica has synced since its start"
    no_majority: "too few masters are left to vote"
    marked_failed: "the other nodes mark the replica as failed too"
    unknown: ""
    votes_denied: "the other masters refuse to vote for the replica"
    forgotten: "other nodes removed the master with CLUSTER FORGET, so they do not vote for its replicas"
    no_replica: "no live replica of the master was seen"
    all_disabled: "all its replicas have cluster-replica-no-failover set to yes"
    never_synced: "no replica has completed its initial sync"
    probably_too_old: "the data on its replicas is probably too old (cluster-replica-validity-factor)"
explain: |
  A replica starts an election only if failover is enabled, it has synced at least once, and its link has not been down
  for too long. It then needs the votes of a majority of the masters that own slots. The failed master counts toward the
  total, so a cluster with one or two masters never fails over. A master votes only if it has marked the failed master
  as FAIL, and if the replica knows the newest config epoch of the slots.
  To check manually: the log of the replica shows why it does not start an election, and "Failover auth denied" in the
  logs of the masters shows why they do not vote.
symptom: true
symptom_of: [election]
breaks: [slot_owners]
explains: [topology/node-down, replication/replication-link-down, topology/machine-unreachable,
  topology/node-unresponsive, topology/failover-disabled, topology/too-few-masters]
evidence:
  - { source: "the responding nodes", text: "{master} owns {slots} and is down" }
  - { source: "simulated failover", text: "{obstacles}" }
  - { source: "{log}", text: "{text}" }
falsepositives:
  - "An eligible replica is about to be elected: that takes a little longer than cluster-node-timeout."
  - "A capture that ends a moment after the failure, or that does not see the replicas."
references:
  - "redis/redis#2875"
  - "redis/redis#6424"
  - "valkey-io/valkey#2169"
  - "https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/"
fix:
  - title: "promote the replica with the most recent data"
    risk: destructive
    procedure: recover-nodes
  - advice:
      - text: Allow the replica with the newest data to start an election. Writes that were not replicated will be lost.
        if: why = disabled
        on: replica
        set: cluster-slave-no-failover no
      - text: Start the master only if its data files are current, because any replica that reconnects will copy the
          master's dataset.
        if: not why = disabled
      - text: If the master's data is lost or outdated, keep the master stopped and review the plan for promoting a
          replica. Writes that were not replicated will be lost.
        if: not why = disabled
        rcdoctor: fix {all.seed} --gone {master}
cases:
  # The replicas can't sync because their master is down, so whatever has stopped the master is the cause.
  unsynced:
    symptom_of: [election, startup, process]
  few_masters:
    title: A master does not respond, and too few masters remain to authorize a failover
    message: "The master {master:node} does not respond, and cannot fail over"
    cause: "the cluster has only {owners:plural(master)} with slots, so no majority is left to elect a replica"
    impact: "Requests for {slot_count:plural(slot)} ({slots:slots}) fail until the master returns, unless it still
      serves clients behind a network partition."
    fix:
      - advice:
          - text: Start the master only if its data files are current, because the replicas will copy the master's
              dataset.
          - text: If the master's data is lost or outdated, make sure that the master is stopped, and review the plan
              for promoting a replica. Writes that were not replicated will be lost.
            rcdoctor: fix {all.seed} --gone {master}
          - text: After the recovery, spread the slots over at least three masters so that the next failover is
              automatic.
  capture:
    explains: []
    title: A master failed, and no failover election started
    basis: observation
    subjects: { master: node, slots: slots }
    parameters:
      seconds: { default: 3, unit: "s", meaning: "time after FAIL within which a replica must have asked for votes" }
    client_effect: none
    sql: |
      SELECT f.subject AS master, MIN(f.frame) AS frame, MIN(f.at) AS at, b.slot_count AS slot_count, b.slots AS slots,
        COUNT(DISTINCT r.id) AS replicas, MIN(r.node) AS replica,
        MIN(CASE WHEN r.replication_offset > 1 THEN r.node END) AS successor,
        CASE WHEN COUNT(r.id) = 0 THEN 'no_replica'
          WHEN MIN(r.no_failover) = 1 THEN 'all_disabled'
          WHEN MAX(r.replication_offset) <= 1 THEN 'never_synced'
          ELSE 'probably_too_old' END AS why
      FROM traffic_event AS f
      JOIN bus_node AS b ON b.node = f.subject AND b.slot_count > 0
      LEFT JOIN bus_node AS r ON r.master_id = b.id AND r.last_s > f.seconds
      WHERE f.kind = 'fail'
        AND NOT EXISTS (
          SELECT 1 FROM traffic_event AS e
          WHERE e.kind IN ('election', 'manual_failover', 'promoted', 'back') AND e.frame > f.frame
            AND e.seconds - f.seconds <= :seconds + 60
            AND (e.kind <> 'back' OR e.node = f.subject)
        )
        -- An election starts some time after the FAIL message, so a capture that ends too early proves nothing.
        AND (SELECT MAX(n.last_s) FROM bus_node AS n) - f.seconds >= :seconds
      GROUP BY f.subject
    message: "The master {master:node} ({slot_count:plural(slot)}) was marked as failed in frame {frame}, but the
      capture shows no failover election"
    cause: "{why}"
    evidence:
      - { source: "{master:node}, {at}",
          text: "FAIL: frame {frame}; {replicas:plural(replica)} still active afterwards" }
      - { source: "{replica:node}", text: "a live replica, with no captured vote request" }
    fix:
      - advice:
          - text: Start the master only if its data files are current, because any replica that reconnects will copy the
              master's dataset.
          - text: If the master's data is lost or outdated, keep the master stopped and review the plan for promoting a
              replica. Writes that were not replicated will be lost.
            rcdoctor: fix {successor} --gone {master}
  reported:
    basis: observation
    key: [node]
    subjects: [node]
    sql: |
      SELECT r.node AS node, r.source AS source, r.text AS text
      FROM reported_fault AS r WHERE r.kind IN ('too-stale', 'votes-missing', 'election-expired')
    message: "The replica {node:node} cannot be promoted to replace its master. The message is \"{text}\""
    impact: "The slots of the failed master are not served."
    evidence: [{ source: "{source}", text: "{text}" }]
    fix:
      - advice:
          - text: Scan the cluster to see what blocks the election. If votes are missing, make a majority of the masters
              reachable on their cluster bus ports.
            rcdoctor: scan {node}
          - text: If the replica was disconnected for too long, its data is outdated. In that case, start the master
              with its original data files instead of forcing a failover.
  election_lost:
    title: A replica requested failover votes but was not promoted
    severity: error
    basis: observation
    key: [replica]
    subjects: [replica]
    parameters:
      vote_seconds: { default: 2, unit: "s", meaning: "time that a capture must show after the last request" }
    client_effect: none
    breaks: [election, service]
    explains: [topology/failover-churn]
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
      HAVING MIN(e.seconds) + :vote_seconds <= (SELECT MAX(n.last_s) FROM bus_node AS n)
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
  vote_denied:
    title: A master refused to vote for a replica in a failover election
    client_effect: none
    severity: warning
    basis: observation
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
