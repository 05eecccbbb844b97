title: A Sentinel has entered TILT mode, which suspends failovers
severity: warning
basis: observation
key: [node]
subjects: { node: node, master: shard, named: shard }
optional: [log_event]
sql: |
  WITH lost AS (
    SELECT m.node AS node, m.master AS address FROM sentinel_master AS m WHERE m.down = 1
    UNION SELECT r.node, r.replica FROM sentinel_replica AS r WHERE r.down = 1
    UNION SELECT p.node, p.peer FROM sentinel_peer AS p WHERE p.down = 1
    -- Read the master's host name from the replicas, because a Sentinel without announce-hostnames reports only the
    -- last IP address of the master.
    UNION SELECT r.node, r.master FROM sentinel_replica AS r
      JOIN sentinel_master AS m ON m.node = r.node AND m.name = r.name AND m.down = 1
  ),
  lookup AS MATERIALIZED (
    SELECT l.node AS node, 'connect to ' || n.node AS source, n.state AS text, n.node AS named
    FROM lost AS l JOIN node AS n ON n.node = l.address AND n.state = 'unresolvable'
    -- If rcdoctor can't resolve a name that the Sentinel can reach, rcdoctor uses another DNS server.
    WHERE NOT EXISTS (SELECT 1 FROM node AS o WHERE o.state = 'unresolvable' AND (l.node, o.node) IN (
      SELECT m.node, m.master FROM sentinel_master AS m WHERE m.down = 0
      UNION SELECT r.node, r.replica FROM sentinel_replica AS r WHERE r.down = 0))
    UNION ALL
    SELECT e.node, e.file, e.text, n.node FROM log_event AS e
    LEFT JOIN node AS n ON instr(e.text, quote(n.host))
    WHERE e.kind = 'name-unresolved' AND e.age_seconds < 60
  )
  SELECT s.node AS node, s.tilt_seconds AS seconds, MIN(m.name) AS name, MIN(m.master) AS master,
    u.source AS source, u.text AS text, u.named AS named, IIF(u.node IS NULL, NULL, 'name') AS "case"
  FROM sentinel AS s
  LEFT JOIN sentinel_master AS m ON m.node = s.node
  LEFT JOIN lookup AS u ON u.node = s.node
  WHERE s.tilt = 1
  GROUP BY s.node
message: "The Sentinel {node:node} is in TILT mode: it was blocked for at least two seconds, or its clock jumped"
impact: >-
  In TILT mode, the Sentinel neither starts a failover nor confirms that a master is down. If there are only three
  Sentinels, losing a second one may prevent a failover.
explain: |
  A Sentinel that measures more than two seconds, or a negative time, between two ticks of its timer enters TILT mode
  and stops acting for 30 seconds. A single occurrence is harmless. If it recurs, look for a clock that jumps, a host
  that is paused or overloaded, or a VM migration.
  To check manually: read sentinel_tilt in INFO sentinel, and look for "+tilt" in the Sentinel's log.
breaks: [sentinel_quorum]
evidence:
  - { node: node, info: sentinel_tilt }
falsepositives:
  - "The host was paused or its clock was set within the last 30 seconds."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/sentinel/"
fix:
  - advice:
      - text: Check the log for repeated TILT mode and for host names that fail to resolve. If TILT mode occurs only
          once, it ends after 30 seconds and needs no action.
        grep_log: "[+]tilt|Failed to resolve"
      - text: If TILT mode recurs, check the host's CPU load and clock.
        shell: chronyc tracking
        where: host
        read_only: true
cases:
  name:
    title: A Sentinel hangs on failing DNS lookups
    severity: critical
    breaks: [sentinel_quorum]
    explains: [sentinel/server-out-of-reach, sentinel/reaches-nobody, topology/node-slow]
    # Replicas that follow the same name block on its lookup too.
    may_cause: [topology/node-unresponsive]
    message: "The Sentinel {node:node} is in TILT mode"
    cause: "it blocks on DNS lookups for a server whose host name does not resolve"
    evidence: [{ node: node, info: sentinel_tilt }, { source: "{source}", text: "{text}" }]
    fix: &resolve
      - advice:
          - text: Make the host name resolve again, for example with an entry in each Sentinel's /etc/hosts. TILT mode
              ends 30 seconds later.
          - text: >-
              To prevent a recurrence, use fixed IP addresses, or names that resolve even while a server is down. Docker
              and Kubernetes names stop resolving when the container stops.
  # A Sentinel that is blocked in a DNS lookup may not reply before the scan times out, so this case relies on the log.
  lookup:
    title: A Sentinel hangs on failing DNS lookups
    severity: critical
    basis: observation
    subjects: { node: node, named: shard }
    optional: [log_event]
    sql: |
      SELECT s.node AS node, e.file AS source, e.text AS text, MIN(n.node) AS named
      FROM node AS s
      JOIN log_event AS e ON e.node = s.node AND e.kind = 'name-unresolved' AND e.age_seconds < 60
      LEFT JOIN node AS n ON instr(e.text, quote(n.host))
      WHERE s.state = 'unresponsive'
      GROUP BY s.node
    breaks: [sentinel_quorum, responses]
    message: "The Sentinel {node:node} does not respond"
    cause: "it blocks on DNS lookups for a server whose host name does not resolve"
    evidence: [{ source: "{source}", text: "{text}" }]
    fix: *resolve
  reported:
    basis: observation
    subjects: [node]
    sql: |
      SELECT r.node AS node, r.source AS source, r.text AS text
      FROM reported_fault AS r WHERE r.kind = 'tilt'
    message: "The Sentinel {node:node} is still in TILT mode at the end of its log"
    impact: "The Sentinel does not take part in failovers while it is in TILT mode."
    evidence: [{ source: "{source}", text: "{text}" }]
    fix:
      - advice:
          - text: Check the Sentinel's host for CPU throttling, a slow disk, slow DNS lookups and clock jumps.
  timeline:
    basis: observation
    subjects: [node]
    sql: |
      SELECT s.node AS node, s.count AS count, s.first_at AS first_at, s.last_at AS last_at, s.file AS file
      FROM sequence AS s WHERE s.kind = 'tilt-loop'
    message: "{node:node} entered TILT mode {count:plural(time)} between {first_at:time} and {last_at:time}"
    evidence: [{ source: "{file}", text: "+tilt #tilt mode entered" }]
    fix:
      - advice:
          - text: Check the Sentinel's host for CPU throttling, a slow disk, slow DNS lookups and clock jumps.
