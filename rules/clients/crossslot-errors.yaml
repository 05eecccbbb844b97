title: Clients use keys from different slots in one command
severity: warning
basis: observation
client_effect: requests_fail
applies: ">=6.2"
for: cluster
key: [node]
subjects: [node]
topics: [CROSSSLOT, EXECABORT]
sql: |
  SELECT c.node AS node, c.total AS count, n.uptime_seconds AS uptime_seconds
  FROM counter AS c
  JOIN node AS n ON n.node = c.node
  WHERE c.name = 'errorstat_CROSSSLOT' AND c.total >= 10 AND c.trend <> 'past'
message: >-
  {node:node} has rejected {count:plural(command)} in {uptime_seconds:duration} for using keys from different slots
impact: "These requests always fail. The bug is in the application, not in the cluster."
explain: |
  A command with several keys (MGET, SUNION, RENAME, a transaction, a script) runs on one node, so all its keys must be
  in one slot. In a key with braces only the part between the first pair is hashed (a hash tag), so keys with the same
  tag are in the same slot. Applications that were written for a standalone server get this error after migrating to a
  cluster. To check manually, read errorstat_CROSSSLOT in INFO errorstats and run CLUSTER KEYSLOT for each key.
breaks: [commands]
evidence:
  - { node: node, info: errorstat_CROSSSLOT }
falsepositives:
  - "A few errors during testing."
references:
  - "redis/redis#7154"
  - "https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/"
fix:
  - advice:
      - text: Find the affected commands by their rejected_calls counter (6.2 and later).
        run: INFO commandstats
      - text: Give keys that are used together the same hash tag, or send one command for each key.
cases:
  capture:
    severity: error
    basis: observation
    key: [client, node]
    subjects: { node: about, client: about }
    topics: []
    sql: |
      SELECT e.client AS client, e.node AS node, SUM(e.count) AS count, MIN(e.first_frame) AS first_frame,
        GROUP_CONCAT(DISTINCT e.command) AS commands, MIN(e.stream) AS stream
      FROM traffic_error AS e
      WHERE e.code = 'CROSSSLOT'
      GROUP BY e.client, e.node
    message: >-
      {client} sends {commands} commands to {node:node} with keys in different slots, causing
      {count:plural(CROSSSLOT error)}
    evidence:
      - source: "{client} to {node:node}"
        text: "{commands} returned -CROSSSLOT: first in frame {first_frame}, tcp.stream eq {stream}"
