title: A replica was promoted to master
severity: notice
basis: observation
data_loss: true
key: [node]
subjects: { node: node, master: node }
optional: [traffic_action]
sql: |
  SELECT p.node AS node, p.epoch AS epoch, p.frame AS frame, p.at AS at, p.subject AS master,
    CASE
      WHEN EXISTS (SELECT 1 FROM traffic_event AS m
        WHERE m.kind = 'manual_failover' AND m.node = p.node AND m.epoch = p.epoch)
        OR EXISTS (SELECT 1 FROM traffic_action AS a
          WHERE a.command = 'CLUSTER FAILOVER' AND a.name = 'force' AND a.node = p.node AND a.refusal IS NULL
            -- A manual failover times out after five seconds by default, so a later promotion has another cause.
            AND p.seconds - a.seconds BETWEEN 0 AND 5)
        THEN 'manual'
      WHEN EXISTS (SELECT 1 FROM traffic_action AS a
        WHERE a.name = 'takeover' AND a.node = p.node AND a.refusal IS NULL AND p.seconds - a.seconds BETWEEN 0 AND 5)
        THEN 'takeover'
      WHEN EXISTS (SELECT 1 FROM traffic_event AS m WHERE m.kind IN ('election', 'fail', 'vote') AND m.frame <= p.frame)
        THEN 'automatic'
      ELSE 'unknown' END AS reason,
    (SELECT NULLIF(COUNT(*), 0) FROM traffic_event AS v WHERE v.kind = 'vote' AND v.epoch = p.epoch) AS votes
  FROM traffic_event AS p
  WHERE p.kind = 'promoted' AND p.epoch > 0
message: "{node:node} was promoted to master with config epoch {epoch} ({reason})"
impact: >-
  Clients of the shard are redirected once. If the old master failed, any writes that it had not replicated are lost.
words:
  reason:
    manual: "requested by CLUSTER FAILOVER"
    automatic: "elected after its master had failed"
    takeover: "forced by CLUSTER FAILOVER TAKEOVER, without an election"
    unknown: "the capture shows no election"
explain: |
  A replica requests votes from the masters. If it wins a majority, it claims the slots of its master with a new config
  epoch. The timeline shows the captured votes, when the new master first announced itself, and when the old master was
  demoted. The FORCEACK flag of a vote request normally means CLUSTER FAILOVER. In Valkey 9.1.0 the best-ranked replica
  of a failed master also sets the flag. Such an election counts as manual only if the capture contains the command.
symptom_of: [bus]
may_cause: [routing]
evidence:
  - { source: "{node:node}, {at}", text: "first message as a master: frame {frame}" }
  - { source: "{node:node}", text: "{votes:plural(vote)} for epoch {epoch} passed the capture point" }
falsepositives:
  - "A planned failover."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/"
fix:
  - advice:
      - text: Read the log of the old master to see why it failed.
        if: [reason = automatic, master]
        on: master
        server: log
      - text: If the failover was not planned, read the log of the new master to see what started it.
        if: not reason = automatic
        server: log
      - text: Check that the old master has rejoined as a replica.
        rcdoctor: status {node}
