title: A slot migration is slow or has stopped
severity: warning
basis: observation
key: [node, slot]
subjects: { slots: slots, node: node, target: node }
parameters:
  seconds: { default: 10, unit: s, meaning: how long a slot may return ASK while no key is migrated }
sql: |
  SELECT r.node AS node, r.slot AS slot, CAST(r.slot AS TEXT) AS slots, r.target AS target, SUM(r.count) AS count,
    CAST(MAX(r.seconds) AS INTEGER) AS seconds, MIN(r.first_frame) AS first_frame
  FROM redirect AS r
  WHERE r.kind = 'ask' AND r.slot IS NOT NULL
    AND r.target NOT IN (SELECT c.node FROM traffic_command AS c WHERE c.command = 'RESTORE-ASKING')
    AND r.node NOT IN (SELECT c.node FROM traffic_command AS c WHERE c.command = 'MIGRATE')
  GROUP BY r.node, r.slot, r.target
  HAVING MAX(r.seconds) >= :seconds
    -- In a short capture, a migration counts as stuck if the ASK redirects last for two thirds of the capture.
    OR MAX(r.seconds) >= 3 AND MAX(r.seconds) * 3 >= (SELECT MAX(c.last_s) FROM traffic_command AS c) * 2
message: "Clients received ASK for slot {slot} for {seconds:duration}, so its migration from {node:node} to
  {target:node} is unfinished"
impact: "Requests for migrated keys need two extra round trips, and multi-key commands may fail with TRYAGAIN."
words:
  commands: { unnamed: unidentified commands }
explain: |
  During a slot migration, the source node serves the keys that it still has and returns ASK for the rest. Keys are
  transferred with RESTORE-ASKING. A capture on a client's host does not include that transfer, so it can't tell a
  slow migration from one whose tool has exited.
symptom_of: [migration]
explains: [traffic/ask-ignored]
evidence:
  - source: "{node:node}"
    text: "ASK for slot {slot} to {target}: {count:plural(time)} in {seconds:duration}, first in frame {first_frame}"
falsepositives:
  - "A slot with many keys is still being migrated."
references:
  - "https://redis.io/docs/latest/commands/cluster-setslot/"
fix:
  - advice:
      - text: If a resharding tool is still running, let it finish. Otherwise, preview the steps to finish the
          migration.
        rcdoctor: fix {node}
cases:
  tryagain:
    title: Multi-key requests fail during a slot migration
    severity: error
    basis: observation
    key: [node]
    subjects: [node]
    client_effect: requests_fail
    parameters:
      tryagain_seconds: { default: 5, unit: s, meaning: how long TRYAGAIN errors are normal during a reshard }
    sql: |
      SELECT e.node AS node, SUM(e.count) AS count, COUNT(DISTINCT e.client) AS clients,
        CAST(MAX(e.seconds) AS INTEGER) AS seconds, MIN(e.first_frame) AS first_frame,
        COALESCE(GROUP_CONCAT(DISTINCT NULLIF(e.command, '(unknown)')), 'unnamed') AS commands,
        MAX(e.last_frame) AS last_frame, MIN(e.is_over) AS is_over
      FROM traffic_error AS e
      WHERE e.code = 'TRYAGAIN'
      GROUP BY e.node
      HAVING MAX(e.seconds) >= :tryagain_seconds
    message: >-
      {node:node} rejected {count:plural(multi-key request)} ({commands}) with TRYAGAIN in {seconds:duration} because a
      slot is only partly migrated
    impact: "These commands fail until the slot migration finishes."
    evidence:
      - source: "{node:node}"
        text: "{commands} returned -TRYAGAIN, {clients:plural(client)}: first in frame {first_frame}"
