title: The clock of a node is out of sync with the other nodes
severity: warning
basis: observation
key: [node]
subjects: [node]
sql: |
  WITH ranked AS MATERIALIZED (
    SELECT c.node AS node, c.skew_ms AS skew_ms, c.uncertainty_ms AS uncertainty_ms,
      ROW_NUMBER() OVER (ORDER BY c.skew_ms) AS place, COUNT(*) OVER () AS nodes
    FROM clock AS c
  ),
  -- Compare each clock with the median of all nodes, so that a wrong clock on rcdoctor's host has no effect.
  middle AS MATERIALIZED (SELECT r.* FROM ranked AS r WHERE r.place = (r.nodes + 1) / 2)
  SELECT r.node AS node, r.skew_ms - m.skew_ms AS difference_ms,
    ABS(r.skew_ms - m.skew_ms) / 1000 AS difference_seconds,
    CASE WHEN r.skew_ms > m.skew_ms THEN 'ahead' ELSE 'behind' END AS direction, r.nodes AS nodes,
    m.node AS other, IIF(r.nodes = 2, 'pair', NULL) AS "case"
  FROM ranked AS r
  JOIN middle AS m
  WHERE ABS(r.skew_ms - m.skew_ms) > 1000 + 2 * MAX(r.uncertainty_ms, m.uncertainty_ms)
message: "The clock of {node:node} is {difference_seconds:duration} {direction} most other nodes"
impact: >-
  Keys expire {difference_seconds:duration} too early or too late on replicas and after a failover. Log timestamps do
  not match across nodes.
words:
  direction:
    ahead: "ahead of"
    behind: "behind"
explain: |
  TTLs are stored as timestamps and compared with the clock of the node that holds the key. After a failover or a
  migration to a node whose clock is ahead, keys expire early. Elections and pings use intervals on one clock and are
  unaffected, but a clock that jumps makes pings look old.
  To check manually: redis-cli TIME on two nodes; timedatectl on the hosts.
evidence:
  - { source: "{node:node} TIME", text: "{difference_ms} ms {direction} the median of {nodes} nodes" }
falsepositives:
  - "A slow reply. The rule allows for the response time."
  - "The clock of the host that runs rcdoctor is wrong. All nodes then differ by the same amount, which is not
    reported."
references: ["https://redis.io/docs/latest/commands/expire/"]
fix:
  - advice:
      - text: As root, enable NTP. If the clock jumps forward, keys with a TTL expire that much sooner.
        if: not in container
        shell: timedatectl set-ntp true
        where: host
      - text: Enable NTP on the host that runs the container, because a container uses the clock of its host.
        if: in container
cases:
  pair:
    subjects: [node, other]
    message: "The clocks of {node:node} and {other:node} differ by {difference_seconds:duration}. Either one may be
      wrong"
