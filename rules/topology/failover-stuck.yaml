title: A master is down, and automatic failover is blocked
severity: critical
fix_kind: repair
client_effect: slots_down
key: [master]
subjects: { master: shard, replica: about }
confirm: 2s
sql: |
  SELECT s.master AS master, s.slots AS slots, s.slot_count AS slot_count,
    -- Choose the replica with the highest replication offset, because the other replicas will sync from the new master.
    (SELECT o.replica FROM takeover AS o LEFT JOIN replication AS p ON p.node = o.replica WHERE o.master = s.master
      ORDER BY p.applied_offset DESC, o.replica LIMIT 1) AS replica,
    GROUP_CONCAT(t.replica || ' ' || t.obstacle, ', ') AS obstacles,
    CASE COALESCE(MIN(NULLIF(t.obstacle, 'no-data')), 'no-data')
      WHEN 'failover-disabled' THEN 'disabled'
      WHEN 'too-old' THEN IIF(MAX(EXISTS (
        SELECT 1 FROM connection_attempt AS c
        WHERE c.origin = t.replica AND c.target = s.master AND c.purpose = 'replication'
          AND c.layer IN ('login', 'permissions')
      )), 'login_refused', 'too_old')
      WHEN 'no-data' THEN 'no_data'
      WHEN 'no-majority' THEN 'no_majority'
      WHEN 'failed-in-view' THEN 'marked_failed'
      ELSE IIF(MAX(u.id) IS NULL, 'no_election', 'forgotten') END AS why
  FROM shard AS s
  JOIN takeover AS t ON t.master = s.master
  LEFT JOIN (SELECT DISTINCT k.id AS id FROM unknown_member AS k) AS u ON u.id = s.master_id
  WHERE s.master_alive = 0 AND s.live_replicas > 0
  GROUP BY s.master
  HAVING SUM(t.eligible) = 0
message: "The master {master:node} is down, and none of its replicas can be promoted automatically"
cause: "{why}"
impact: "Requests for {slot_count:plural(slot)} ({slots:slots}) fail until you restore the master or fail over
  manually."
words:
  why:
    disabled: "failover is disabled by cluster-replica-no-failover"
    login_refused: "the replica's data is too old, because it could not authenticate to the master for a long time"
    too_old: "the replication link was down for too long"
    no_data: "no replica has completed its initial sync"
    no_majority: "too few masters are left to vote"
    marked_failed: "the other nodes mark the replica as failed too"
    no_election: "no failover election has started"
    forgotten: "other nodes removed the master with CLUSTER FORGET, so they do not vote for its replicas"
    no_replica: "no live replica of the master was seen"
    all_disabled: "all its replicas have cluster-replica-no-failover set to yes"
    never_synced: "no replica has completed its initial sync"
    probably_too_old: "the data on its replicas is probably too old (cluster-replica-validity-factor)"
explain: |
  The replicas of this master are alive, but none of them can start an election. The possible reasons are
  failover-disabled (cluster-replica-no-failover), too-old (its link was down for too long), no-data (it never synced),
  no-majority (too few masters are left to vote), failed-in-view (the other nodes do not see it), no-election (the
  replica is eligible, but another process responds at the master's address, so the master is never marked as failed).
  To check manually: the log of a replica shows why it does not start an election.
symptom: true
symptom_of: [election]
breaks: [slot_owners]
explains: [topology/node-down, replication/replication-link-down, topology/machine-unreachable,
  topology/node-unresponsive, topology/failover-disabled, topology/replica-too-stale-to-fail-over]
replaces: [traffic/no-candidate]
evidence:
  - { source: "the responding nodes", text: "{master} owns {slots} and is down" }
  - { source: "simulated failover", text: "{obstacles}" }
falsepositives:
  - "An eligible replica is about to be elected: that takes a little longer than cluster-node-timeout."
  - "A capture that ends a moment after the failure, or that does not see the replicas."
references:
  - "redis/redis#2875"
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
      - text: No replica has a copy of the data, so start the master with its own data files.
        if: why = no_data
        on: master
        server: start
      - text: Start the master only if its data files are current, because any replica that reconnects will copy the
          master's dataset.
        if: not why = disabled no_data
      - text: If the master's data is lost or outdated, keep the master stopped and review the plan for promoting a
          replica. Writes that were not replicated will be lost.
        if: not why = disabled
        rcdoctor: fix {all.seed} --gone {master}
cases:
  capture:
    explains: []
    title: A master failed, and no failover election started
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
