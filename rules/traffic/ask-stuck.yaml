title: "A slot migration appears to have stopped halfway"
severity: error
key: [node, slot]
subjects: { slots: slots, node: node, target: node }
parameters:
  seconds: { default: 10, unit: s, meaning: how long a slot may return ASK while no key is migrated }
sql: |
  SELECT r.node AS node, r.slot AS slot, CAST(r.slot AS TEXT) AS slots, r.target AS target, SUM(r.count) AS count,
    CAST(MAX(r.seconds) AS INTEGER) AS seconds, MIN(r.first_frame) AS first_frame
  FROM redirect AS r
  WHERE r.kind = 'ask' AND r.slot IS NOT NULL
    AND NOT EXISTS (SELECT 1 FROM traffic_command AS c WHERE c.node = r.target AND c.command = 'RESTORE-ASKING')
    AND NOT EXISTS (SELECT 1 FROM traffic_command AS c WHERE c.node = r.node AND c.command = 'MIGRATE')
  GROUP BY r.node, r.slot, r.target
  HAVING MAX(r.seconds) >= :seconds
    -- In a short capture, a migration counts as stuck if the ASK redirects last for two thirds of the capture.
    OR MAX(r.seconds) >= 3 AND MAX(r.seconds) * 3 >= (SELECT MAX(c.last_s) FROM traffic_command AS c) * 2
message: "Clients received ASK for slot {slot} for {seconds:duration}, but the capture shows no keys being migrated from
  {node:node} to {target:node}"
impact: "Requests for migrated keys need two extra round trips, and multi-key commands may fail with TRYAGAIN."
explain: |
  During a slot migration, the source node serves the keys that it still has and returns ASK for the rest. Keys are
  transferred with RESTORE-ASKING. If clients receive ASK for a long time and no key is transferred, the migration tool
  has exited early.
symptom_of: [migration]
explains: [clients/ask-tryagain-storm, traffic/ask-ignored]
evidence:
  - source: "{node:node}"
    text: "ASK for slot {slot} to {target}: {count:plural(time)} in {seconds:duration}, first in frame {first_frame}"
falsepositives:
  - "Resharding is making progress, and RESTORE-ASKING commands are still being sent."
  - "A capture that lacks the traffic between nodes."
references:
  - "https://redis.io/docs/latest/commands/cluster-setslot/"
fix:
  - advice:
      - text: Preview the steps to finish the migration.
        rcdoctor: fix {node}
