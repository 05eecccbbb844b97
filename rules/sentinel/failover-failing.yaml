title: The Sentinels cannot complete a failover
severity: error
basis: observation
key: [name]
subjects: { master: shard }
confirm: 2s
sql: |
  SELECT m.name AS name, m.master AS master, MIN(m.node) AS node, MAX(m.down_ms) / 1000 AS seconds, MAX(l.text) AS text,
    MAX(m.failover_timeout_ms) / 500 AS pause_seconds,
    CASE WHEN MAX(m.failover_timeout_ms) > 180000 THEN MIN(m.node) END AS impatient,
    CASE WHEN MAX(l.text) LIKE '%no-good-slave%' THEN 'no_replica'
      WHEN MAX(l.text) LIKE '%slave-timeout%' THEN 'not_promoted'
      WHEN MAX(l.text) LIKE '%not-elected%' THEN 'not_elected'
      ELSE 'unknown' END AS why,
    (SELECT o.node FROM member AS o LEFT JOIN replication AS p ON p.node = o.node
      WHERE o.master = m.master AND o.answered = 1
      ORDER BY p.applied_offset DESC, o.node LIMIT 1) AS replica,
    REPLACE(GROUP_CONCAT(DISTINCT m.node), ',', ' ') AS nodes,
    -- Even a manual SENTINEL FAILOVER fails if every replica rejects the Sentinels.
    (SELECT MIN(a.result = 'no_permission' OR a.failing) FROM authentication AS a
      WHERE a.purpose = 'sentinel_server' AND a.variant = 'running' AND a.name = m.name
        AND a.target <> m.master) AS rejected
  FROM sentinel_master AS m
  LEFT JOIN log_event AS l ON l.node = m.node AND l.kind = 'sentinel-failover-aborted' AND l.age_seconds < 900
  -- Wait at least 10 seconds before reporting, because a normal failover takes a few seconds.
  WHERE m.agreed_down = 1 AND m.down_ms > 10000 + m.down_after_ms / 10
    -- The leader keeps listing the old master until all replicas have synced with the new one.
    AND m.failover_state IS NOT 'reconf_slaves'
    -- A master that a majority of the Sentinels can reach needs no failover.
    AND (SELECT TOTAL(o.down = 0) * 2 FROM sentinel_master AS o WHERE o.name = m.name AND o.master = m.master)
      <= COALESCE(m.sentinels, 1)
  GROUP BY m.name, m.master
message: >-
  The master {master:node} has been down for {seconds:duration}, but the Sentinels have not completed a failover: {why}.
  The Sentinels retry only every {pause_seconds:duration}
impact: "Clients cannot write to the master \"{name}\"."
words:
  why:
    no_replica: no replica can be promoted
    not_promoted: the selected replica did not become a master
    not_elected: no Sentinel won a majority of the votes
    unknown: see the Sentinel log for the reason
  reason:
    no_majority: "too few Sentinels appear to be running to form a majority"
    election: no Sentinel won a majority, or no replica is eligible (replica-priority 0 or stale data)
    no_quorum: "too few Sentinels appear to consider it down to reach the quorum"
explain: |
  One Sentinel is elected, picks a replica, and promotes it. If a step fails, the Sentinel aborts the failover, and the
  next attempt begins only after twice the failover-timeout. The election needs more than half of all Sentinels,
  including those that are down, regardless of the quorum.
  To check manually: look for "-failover-abort-…" in the logs of the Sentinels.
symptom: true
symptom_of: [sentinel_failover]
breaks: [sessions]
explains: [replication/master-down, traffic/server-gone, traffic/connect-unanswered,
  replication/replica-refuses-stale-reads, clients/readonly-writes]
evidence:
  - { source: "{node:node} SENTINEL MASTER {name}", text: "o_down" }
  - { source: "{node:node} log", text: "{text}" }
falsepositives:
  - "A failover is in progress. rcdoctor checks twice to rule this out."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/sentinel/"
fix:
  - advice:
      - text: Check why no replica qualifies. A replica must be reachable, recently in sync, and have a priority above
          0.
        if: why = no_replica
        run: SENTINEL SLAVES {name}
      - text: Check that no ACL rule or rename-command line on the replicas blocks SLAVEOF, CONFIG or CLIENT.
        if: why = not_promoted
      - text: Force a failover, which needs no election. Writes that were not yet replicated will be lost.
        if: [not why = no_replica, not rejected]
        run: SENTINEL FAILOVER {name}
      - text: Shorten the delay between failover attempts.
        if: impatient
        on: nodes
        run: SENTINEL SET {name} failover-timeout 60000
      - text: If the Sentinels still can't replace the master, preview how rcdoctor would promote a replica.
        if: [replica, not rejected]
        rcdoctor: fix {node} --gone {master}
cases:
  capture:
    severity: critical
    basis: observation
    subjects: [master, sentinel]
    parameters:
      seconds: { default: 3, unit: "s", meaning: "time for which the master must have been down" }
    client_effect: none
    sql: |
      WITH failure AS (SELECT c.* FROM connect_failure AS c WHERE c.outcome = 'refused' OR c.syns >= 2),
      gone AS (
        SELECT c.server AS server, SUM(c.count) AS attempts, MIN(c.first_frame) AS frame, MIN(c.first_at) AS at
        FROM failure AS c
        GROUP BY c.server
        HAVING MAX(c.seconds) >= :seconds
      ),
      -- An unreachable address is probably a Sentinel if it has the Sentinels' port or is on the master's host.
      lost AS (
        SELECT s.master AS master, COUNT(DISTINCT c.server) AS count
        FROM traffic_sentinel AS s
        JOIN failure AS c ON s.sentinel LIKE c.client || ':%' AND c.server <> s.master
        WHERE (s.master LIKE c.server_host || ':%'
            OR port_of(s.sentinel) = port_of(c.server))
          AND NOT EXISTS (SELECT 1 FROM flow AS f
            WHERE f.server = c.server AND f.handshake = 'answered' AND f.first_frame > c.first_frame)
        GROUP BY s.master
      ),
      few AS (
        SELECT l.master AS master FROM lost AS l
        JOIN gone AS g ON g.server = l.master
        JOIN traffic_sentinel AS s ON s.master = l.master AND s.last_frame > g.frame
        GROUP BY l.master
        HAVING COUNT(DISTINCT s.sentinel) <= l.count
      )
      SELECT s.master AS master, MIN(s.name) AS name, COUNT(DISTINCT s.sentinel) AS sentinels,
        MIN(s.sentinel) AS sentinel, MAX(s.epoch) AS epoch, MAX(s.config_epoch) AS config_epoch,
        CASE WHEN s.master IN (SELECT master FROM few) THEN 'no_majority'
          WHEN MAX(s.epoch) > MAX(s.config_epoch) THEN 'election' ELSE 'no_quorum' END AS reason,
        g.attempts AS attempts, g.frame AS frame, g.at AS at, MAX(s.last_frame) AS last_frame
      FROM traffic_sentinel AS s
      JOIN gone AS g ON g.server = s.master AND s.last_frame > g.frame
      -- Every failover attempt increases the current epoch, but only a successful failover increases the config epoch.
      -- All groups share the current epoch, so an old difference proves nothing until the master is marked as down.
      WHERE (s.epoch > s.config_epoch AND (s.epoch > s.first_epoch OR s.down_queries > 0)
          OR s.down_queries >= 5 AND s.vote_requests = 0 OR s.master IN (SELECT master FROM few))
        AND NOT EXISTS (SELECT 1 FROM traffic_sentinel AS o
          WHERE o.name = s.name AND o.master <> s.master AND o.last_frame > s.last_frame)
        AND NOT EXISTS (SELECT 1 FROM flow AS f
          WHERE f.server = s.master AND f.handshake = 'answered' AND f.first_frame > g.frame)
      GROUP BY s.master
    message: "Connections to the master {master:node} fail, and the Sentinels have not replaced it: {reason}"
    evidence:
      - source: "{sentinel:node}"
        text: "still reports {master} as the master in frame {last_frame}: epoch {epoch}, config epoch {config_epoch}"
      - { source: "{master:node}, {at}", text: "{attempts:plural(attempt)} to connect failed: first in frame {frame}" }
    fix:
      - advice:
          - text: Start any Sentinels that are down. Then check that enough Sentinels are available for a failover.
            on: sentinel
            run: SENTINEL CKQUORUM {name}
          - text: >-
              Check that the Sentinel knows a replica to promote. A replica that announces a host name is listed only if
              resolve-hostnames is enabled.
            if: reason = election
            on: sentinel
            run: SENTINEL SLAVES {name}
          - text: If the master is still down, preview how rcdoctor would recover or replace it.
            rcdoctor: fix {sentinel}
  reported:
    basis: observation
    key: [node]
    subjects: { node: node, master: shard }
    sql: |
      SELECT r.node AS node, r.peer AS master, r.count AS count, r.source AS source, r.text AS text,
        CASE WHEN replace(r.text, '-', '') LIKE '%nogoodslave%' THEN 'no_replica'
          WHEN r.text LIKE '%slave-timeout%' THEN 'not_promoted'
          WHEN r.text LIKE '%not-elected%' THEN 'not_elected' ELSE 'unknown' END AS why
      FROM reported_fault AS r WHERE r.kind = 'sentinel-failover-aborted'
    message: "The Sentinel {node:node} aborted {count:plural(failover attempt)}: {why}"
    impact: "No replica is promoted to replace the master."
    evidence: [{ source: "{source}", text: "{text}" }]
    fix:
      - advice:
          - text: Check that a replica is running, is in sync, and has a replica-priority above 0. A wrong masterauth or
              announced address also prevents promotion.
            if: why = no_replica
          - text: Check that a majority of the Sentinels are running and can reach each other.
            if: why = not_elected
          - text: Check that no ACL rule or rename-command line on the replicas blocks SLAVEOF, CONFIG or CLIENT.
            if: why = not_promoted
          - text: Scan the running Sentinels and servers for the root cause.
            rcdoctor: scan {node}
