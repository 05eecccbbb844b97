title: Clients write to a replica
severity: warning
basis: observation
client_effect: writes_fail
applies: ">=6.2"
key: [node]
subjects: [node]
impact: "The writes fail until the clients connect to the current master."
words:
  role: { master: master, replica: replica }
  how:
    stale: the clients treat the replica as the master
    reverted: "the replica was promoted manually, and Sentinel demoted it again"
  why: { demoted: ". Earlier writes succeeded, which suggests that the node was demoted" }
explain: |
  After a failover the old master rejoins as a replica. Clients that are configured with its address, instead of
  querying a Sentinel or using a DNS name that points to the current master, keep writing to it and get READONLY. In a
  cluster a replica returns MOVED instead, except for writes in some scripts. Before 7.0, the server counts errors in
  scripts as ERR. To check manually, watch errorstat_READONLY in INFO errorstats. ROLE shows the current master.
symptom_of: [routing]
falsepositives:
  - "A few errors during a failover."
references:
  - "https://redis.io/docs/latest/commands/readonly/"
  - "https://redis.io/docs/latest/develop/reference/sentinel-clients/"
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/replication/"
cases:
  cluster:
    basis: observation
    for: cluster
    sql: |
      SELECT c.node AS node, c.total AS count, n.uptime_seconds AS uptime_seconds, n.role AS role
      FROM counter AS c
      JOIN node AS n ON n.node = c.node
      WHERE c.name = 'errorstat_READONLY' AND c.total >= 10 AND c.trend <> 'past'
    message: >-
      {node:node} (currently a {role}) has rejected {count:plural(write)} with READONLY in {uptime_seconds:duration}
    evidence:
      - { node: node, info: errorstat_READONLY }
    fix:
      - advice:
          - text: To find the clients that send the writes, check each connection's address, name and last command.
            run: CLIENT LIST TYPE normal
          - text: Make the clients send writes to the master, and refresh their slot map after a READONLY error.
  replication:
    severity: error
    basis: observation
    for: replication
    subjects: { node: node, master: about }
    confirm: 2s
    sql: |
      SELECT e.node AS node, e.count AS count, m.master AS master, s.node AS sentinel, s.name AS name,
        (SELECT n.node FROM node AS n JOIN replica_link AS k ON k.node = e.node AND k.status = 'up'
          WHERE n.node = m.master) AS working,
        IIF(l.node IS NULL, 'stale', 'reverted') AS how, l.node AS promoted,
        IIF(l.node IS NULL, NULL, s.node) AS asked, l.text AS text, l.age_seconds AS age_seconds,
        (SELECT MIN(c.host) FROM client AS c
          WHERE c.node = e.node AND c.kind = 'normal' AND c.sentinel IS NULL AND c.own IS NOT 1
          AND COALESCE(c.command, '') NOT IN ('ping', 'info', 'auth', 'publish', 'subscribe')) AS client_host
      FROM error_stat AS e
      JOIN member AS m ON m.node = e.node AND m.role = 'replica'
      LEFT JOIN rate AS r ON r.node = e.node AND r.name = 'errorstat_READONLY'
      LEFT JOIN sentinel_master AS s ON s.master = m.master
      LEFT JOIN log_event AS l ON l.node = e.node AND l.kind = 'told-to-lead' AND l.age_seconds < 3600
        AND s.node IS NOT NULL
      -- Old READONLY errors may come from a completed failover, so only errors during the scan are reported.
      WHERE e.error = 'READONLY' AND r.difference > 0
      GROUP BY e.node
    message: "{node:node}, a replica of {master:node}, has rejected {count:plural(write)} from clients"
    cause: "{how}"
    evidence:
      - { source: "{promoted:node} log", text: "{text}, {age_seconds:duration} ago" }
      - { node: node, info: errorstat_READONLY }
      - { node: node, info: role }
      - { source: "{node:node} CLIENT LIST", text: "clients from {client_host}" }
    fix:
      - advice:
          - text: Point the clients at the master, {working}.
          - text: >-
              Make the clients ask the Sentinels for the address of the master "{name}" whenever they connect, and after
              a READONLY error.
          - text: >-
              If you want {promoted} to be the master, give it the lowest nonzero replica-priority. Then preview a
              Sentinel failover with this command.
            rcdoctor: drain {asked} {master}
          - text: To find the clients that send the writes, check each connection's address, name and last command.
            run: CLIENT LIST TYPE normal
  capture:
    severity: error
    basis: observation
    key: [client, node]
    subjects: { node: node, client: about }
    parameters:
      seconds: { default: 2, unit: s, meaning: time in which a client finds the new master }
    sql: |
      SELECT e.client AS client, e.node AS node, SUM(e.count) AS count, MIN(e.first_frame) AS first_frame,
        GROUP_CONCAT(DISTINCT e.command) AS commands,
        IIF(EXISTS (SELECT 1 FROM traffic_command AS c
          WHERE c.client = e.client AND c.node = e.node AND c.command = e.command AND c.replies - c.errors >= 3
            AND c.last_frame <= e.last_frame AND e.first_frame - c.first_frame >= 2 * (c.replies - c.errors)
        ), 'demoted', '') AS why,
        -- A capture on the old master's host can't show that the client moved on, only that its errors ended.
        IIF(SUM(e.count) < 3 AND MAX(JULIANDAY(e.last_at)) + :seconds / 86400.0
          < (SELECT JULIANDAY(q.last_at) FROM capture_quality AS q), 'notice', NULL) AS severity,
        MAX(e.last_frame) AS last_frame, MIN(e.is_over) AS is_over
      FROM traffic_error AS e
      WHERE e.code = 'READONLY'
        -- Ignore brief READONLY errors if the client then wrote to another node, which is normal after a failover.
        AND NOT (
          e.seconds < :seconds
          AND EXISTS (
            SELECT 1 FROM traffic_command AS c
            WHERE c.client = e.client AND c.node <> e.node AND c.writes = 1 AND c.last_frame > e.last_frame
              AND c.errors < c.replies
          )
        )
      GROUP BY e.client, e.node
    message: "{client} sent writes ({commands}) to replica {node:node} and received {count:plural(READONLY error)}{why}"
    evidence:
      - { source: "{client} to {node:node}", text: "{commands} returned -READONLY: first in frame {first_frame}" }
    fix:
      - advice:
          - text: Look up the current master. If this node should be the master, check its config file for an old
              replicaof line.
            run: ROLE
          - text: Make the client discover the master with the Sentinel or cluster class of its library, instead of
              using a fixed address.
