title: A replica was promoted without an election
severity: notice
data_loss: true
key: [node]
subjects: [node]
sql: |
  SELECT e.node AS node, e.last_at AS last_at, e.text AS text, e.file AS log, e.count AS count
  FROM log_event AS e
  WHERE e.kind = 'takeover' AND COALESCE(e.age_seconds, 0) < 2592000
message: "{node:node} was promoted with CLUSTER FAILOVER TAKEOVER at {last_at}"
impact: "Writes on the old master may have been lost, because TAKEOVER bypasses the election. If the old master returns,
  its config epoch may collide with that of the new master."
explain: |
  TAKEOVER makes a replica the owner of its master's slots unilaterally: it takes a new config epoch without an
  election. TAKEOVER is intended for use when the majority of masters is down. This finding shows when it was used, so
  that later anomalies (epochs, lost writes) can be traced to it.
evidence: [{ source: "{log}", text: "{text}" }]
falsepositives:
  - "The takeover was part of a drill or a planned switch to another data center."
references: ["https://redis.io/docs/latest/commands/cluster-failover/"]
fix:
  - advice:
      - text: Check that the former master is now a replica of the new master.
        rcdoctor: status {node}
