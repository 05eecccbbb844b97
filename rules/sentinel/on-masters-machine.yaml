title: Too many Sentinels run on the master's host
severity: warning
basis: observation
harm: later
key: [name]
subjects: { master: shard }
sql: |
  WITH seen AS (
    SELECT n.node AS node, n.host AS host, h.machine AS machine
    FROM node AS n LEFT JOIN host_process AS h ON h.node = n.node
    WHERE n.state IS NOT 'refused'
  ),
  -- A server's process shows which host it runs on. Otherwise, servers at one address are taken to share a host.
  place AS (
    SELECT s.node AS node,
      COALESCE(s.machine, (SELECT MIN(o.machine) FROM seen AS o WHERE o.host = s.host), s.host) AS machine
    FROM seen AS s
  )
  SELECT m.name AS name, m.master AS master, MAX(m.sentinels) AS sentinels, SUM(p.machine = q.machine) AS here,
    q.machine AS machine, MIN(m.node) AS node,
    MAX(m.down) AS master_down
  FROM sentinel_master AS m
  JOIN place AS p ON p.node = m.node
  JOIN place AS q ON q.node = m.master
  -- Skip deployments on a single host, because a test setup has no other host for the Sentinels.
  WHERE (SELECT COUNT(DISTINCT o.machine) FROM place AS o) > 1
  GROUP BY m.name, m.master
  -- A deployment with fewer than three Sentinels is reported by another rule.
  HAVING MAX(m.sentinels) > 2 AND (MAX(m.sentinels) - SUM(p.machine = q.machine)) * 2 <= MAX(m.sentinels)
message: "Host \"{machine}\" runs both the master \"{name}\" and {here} of its Sentinels"
impact: "If that host fails, the remaining Sentinels have no majority and cannot promote a replica."
explain: |
  Sentinels have to survive a failure of the master's host. More than half of them must run on hosts other than the
  master's, whichever server is the master.
  To check manually: compare the addresses returned by SENTINEL SENTINELS NAME and SENTINEL GET-MASTER-ADDR-BY-NAME
  NAME.
evidence:
  - { source: "{node:node} SENTINEL SENTINELS {name}", text: "{here} of {sentinels} on {machine}" }
falsepositives:
  - "Containers that use the address of one host, but run on different hosts."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/sentinel/"
fix:
  - advice:
      - text: Move Sentinels to other hosts, one at a time. Each new Sentinel must run before the old one is removed, or
          the others may not reach the quorum.
      - text: Then, while the master is up, make the remaining Sentinels forget the old ones.
        if: not master_down
        on: all.sentinels
        run: SENTINEL RESET {name}
