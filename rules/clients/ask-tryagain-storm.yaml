title: Clients keep getting ASK or TRYAGAIN for a migrating slot
severity: warning
client_effect: requests_fail
applies: ">=6.2"
for: cluster
replaces: [traffic/tryagain]
key: [node]
subjects: [node]
confirm: 2s
sql: |
  SELECT e.node AS node, SUM(e.total) AS count, CAST(SUM(e.per_second) AS INTEGER) AS per_second,
    (SELECT COUNT(*) FROM open_slot AS o WHERE o.node = e.node) AS open_slots
  FROM counter AS e
  WHERE e.name IN ('errorstat_ASK', 'errorstat_TRYAGAIN') AND e.trend = 'growing'
  GROUP BY e.node
  HAVING SUM(e.per_second) > 10
message: >-
  {node:node} replies with ASK or TRYAGAIN to {per_second:plural(request)} per second because
  {open_slots:plural(slot is|slots are)} being migrated
impact: >-
  Each redirect adds a round trip. Commands whose keys are split between two nodes fail until the migration finishes.
words:
  commands: { unnamed: unidentified commands }
explain: |
  During a slot migration, the keys of the slot are split between two nodes. A request for a migrated key gets ASK, a
  one-time redirect to the target. A multi-key command gets TRYAGAIN if only some of its keys have been migrated. During
  normal resharding, each slot is in this state only briefly. If it lasts for minutes, the migration tool has exited and
  left the slot open, or a huge key is being moved. To check manually, watch errorstat_ASK and errorstat_TRYAGAIN in
  INFO errorstats. CLUSTER NODES shows the open slot in brackets.
symptom_of: [migration]
evidence:
  - { node: node, info: errorstat_ASK }
  - { node: node, info: errorstat_TRYAGAIN }
falsepositives:
  - "A reshard that is making progress and will finish soon."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/"
fix:
  - advice:
      - text: Unless a reshard is still running, finish the interrupted migration. Review the plan first.
        rcdoctor: fix {node}
cases:
  stalled:
    severity: error
    sql: |
      SELECT r.node AS node, CAST(r.difference AS INTEGER) AS count, MIN(o.slot) AS slot
      FROM rate AS r
      JOIN open_slot AS o ON o.node = r.node
      WHERE r.name = 'errorstat_TRYAGAIN' AND r.difference > 0
        -- Report nothing while a tool is migrating keys, because a few TRYAGAIN errors are normal during a migration.
        AND NOT EXISTS (
          SELECT 1 FROM client AS c
          WHERE c.command IN ('migrate', 'restore-asking', 'cluster|setslot') AND c.idle_seconds < 2
        )
      GROUP BY r.node
    message: >-
      {node:node} rejected {count:plural(request)} with TRYAGAIN during the scan, probably because the migration of slot
      {slot} is unfinished
    impact: "Commands whose keys are split between two nodes fail until the migration finishes."
  capture:
    severity: error
    parameters:
      seconds: { default: 5, unit: s, meaning: how long TRYAGAIN errors are normal during a reshard }
    sql: |
      SELECT e.node AS node, SUM(e.count) AS count, COUNT(DISTINCT e.client) AS clients,
        CAST(MAX(e.seconds) AS INTEGER) AS seconds, MIN(e.first_frame) AS first_frame,
        COALESCE(GROUP_CONCAT(DISTINCT NULLIF(e.command, '(unknown)')), 'unnamed') AS commands
      FROM traffic_error AS e
      WHERE e.code = 'TRYAGAIN'
      GROUP BY e.node
      HAVING MAX(e.seconds) >= :seconds
    message: >-
      {node:node} rejected {count:plural(multi-key request)} ({commands}) with TRYAGAIN in {seconds:duration} because a
      slot is only partly migrated
    impact: "These commands fail until the slot migration finishes."
    evidence:
      - source: "{node:node}"
        text: "{commands} returned -TRYAGAIN, {clients:plural(client)}: first in frame {first_frame}"
