title: Several Sentinels have the same ID
severity: error
basis: observation
key: [id]
subjects: { node: node, master: shard }
sql: |
  WITH shared AS (
    SELECT s.id AS id, COUNT(*) AS sentinels, MIN(s.node) AS node, GROUP_CONCAT(s.node, ', ') AS places
    FROM sentinel AS s
    WHERE s.id IS NOT NULL
    GROUP BY s.id
    HAVING COUNT(*) > 1
  )
  SELECT s.id AS id, s.sentinels AS sentinels, s.node AS node, s.places AS places, MIN(m.master) AS master,
    MIN(m.name) AS name
  FROM shared AS s
  LEFT JOIN sentinel_master AS m ON m.node = s.node
  GROUP BY s.id
message: "{sentinels:plural(Sentinel has|Sentinels have)} the same ID and count as one: {places}"
impact: "These Sentinels ignore each other's votes. A failover works only if enough Sentinels with other IDs vote."
explain: |
  A Sentinel generates its ID at its first start and writes it into its configuration file. Copying the file or the host
  copies the ID. Sentinels with the same ID ignore each other's messages, and appear to the others as one Sentinel whose
  address keeps changing.
  To check manually: run SENTINEL MYID on each Sentinel. CLIENT LIST on a server shows connections named
  sentinel-ID-cmd, one for each Sentinel.
breaks: [sentinel_discovery, sessions]
explains: [sentinel/sentinel-address-wrong, traffic/server-gone, topology/machine-unreachable,
  traffic/connect-unanswered, replication/replica-refuses-stale-reads]
evidence:
  - { source: "SENTINEL MYID on each Sentinel", text: "{id}" }
falsepositives:
  - "One Sentinel that responds at two addresses."
  - "A Sentinel whose address has changed, and that now uses only the new address."
references:
  - "redis/redis#4819"
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/sentinel/"
fix:
  - advice:
      - text: Only one of these Sentinels may keep the ID. A Sentinel generates a new ID if it starts without a
          "sentinel myid" line, but writes that line back while it runs. While a Sentinel is down, the others may not
          reach the quorum.
cases:
  capture:
    severity: critical
    basis: observation
    subjects: [master, sentinel]
    sql: |
      SELECT s.run_id AS id, s.master AS master, MIN(s.name) AS name, COUNT(DISTINCT s.sentinel) AS sentinels,
        MIN(s.sentinel) AS sentinel, REPLACE(GROUP_CONCAT(DISTINCT s.sentinel), ',', ', ') AS places,
        MIN(s.first_frame) AS frame
      FROM traffic_sentinel AS s
      -- A Sentinel that has moved never uses its old address again.
      -- Hello messages that alternate between two addresses therefore come from two Sentinels.
      WHERE s.twin IS NOT NULL
      GROUP BY s.run_id
      HAVING COUNT(DISTINCT s.sentinel) >= 2
    evidence:
      - { source: "Sentinel hello messages", text: "{places} announce the ID {id}: first in frame {frame}" }
  timeline:
    basis: observation
    subjects: []
    sql: |
      SELECT s.peer AS id, s.count AS sentinels, s.node AS node, s.file AS file
      FROM sequence AS s WHERE s.kind = 'shared-id'
    message: "{sentinels:plural(Sentinel)} log the same ID while running at the same time, so they count as one"
    evidence: [{ source: "{file}", text: "Sentinel ID is {id}" }]
  in_files:
    basis: observation
    subjects: [node, other]
    sql: |
      SELECT m.my_id AS id, COUNT(DISTINCT m.node) AS sentinels, MIN(m.node) AS node, MAX(m.node) AS other,
        RTRIM(MIN(m.source), ':0123456789') AS place, REPLACE(GROUP_CONCAT(DISTINCT m.node), ',', ', ') AS places
      FROM sentinel_monitor AS m
      WHERE m.my_id IS NOT NULL
      GROUP BY m.deployment, m.name, m.my_id
      HAVING COUNT(DISTINCT m.node) > 1
    evidence: [{ source: "{place}", text: "sentinel myid {id}" }]
  shared_file:
    title: Several Sentinels use the same config file
    severity: warning
    basis: observation
    key: [real_path]
    subjects: [node, other]
    breaks: []
    sql: |
      SELECT m.real_path AS real_path, COUNT(DISTINCT m.node) AS sentinels, MIN(m.node) AS node, MAX(m.node) AS other,
        'same_host' AS assumption
      FROM sentinel_monitor AS m
      WHERE m.real_path IS NOT NULL
      GROUP BY m.deployment, m.real_path
      HAVING COUNT(DISTINCT m.node) > 1
    message: "{sentinels:plural(Sentinel)} save their state in the same config file, {real_path}"
    impact: "After a restart, the Sentinels have the same ID and count as one, so they cannot perform a failover."
    evidence: [{ source: "{real_path}", text: "used by {node} and {other}" }]
    fix:
      - advice:
          - text: Give each Sentinel its own copy of the config file, without a "sentinel myid" line.
