title: A node's clock differs from the others
severity: warning
applies: ">=3.0"
key: [node]
subjects: [node]
sql: |
  WITH ranked AS MATERIALIZED (
    SELECT c.node AS node, c.skew_ms AS skew_ms, c.uncertainty_ms AS uncertainty_ms,
      ROW_NUMBER() OVER (ORDER BY c.skew_ms) AS place, COUNT(*) OVER () AS nodes
    FROM clock AS c
  ),
  -- The middle one of all, so that this machine's own clock does not matter.
  middle AS MATERIALIZED (SELECT r.skew_ms AS skew_ms FROM ranked AS r WHERE r.place = (r.nodes + 1) / 2)
  SELECT r.node AS node, r.skew_ms - m.skew_ms AS difference_ms,
    ABS(r.skew_ms - m.skew_ms) / 1000 AS difference_seconds,
    CASE WHEN r.skew_ms > m.skew_ms THEN 'ahead' ELSE 'behind' END AS direction, r.nodes AS nodes
  FROM ranked AS r
  JOIN middle AS m
  WHERE r.nodes >= 3 AND ABS(r.skew_ms - m.skew_ms) > 1000 + 2 * r.uncertainty_ms
message: "the clock of {node:node} is {difference_seconds:duration} {direction} most others"
impact: >-
  keys expire {difference_seconds:duration} too early or too late on its replicas and after a failover; logs can't be
  correlated
words:
  direction:
    ahead: "ahead of"
    behind: "behind"
explain: |
  TTLs are stored as timestamps: a key that expires at noon does so by the clock of the node that holds it. After a
  failover or a move to a node whose clock is ahead, keys vanish early. Elections and pings use intervals on one clock
  and are unaffected, but a clock that jumps makes pings look old.
  By hand: redis-cli TIME on two nodes; timedatectl on the hosts.
evidence:
  - { source: "{node:node} TIME", text: "{difference_ms} ms {direction} the median of {nodes} nodes" }
falsepositives:
  - "A slow answer: the time it took is allowed for."
  - "The clock of this machine is wrong: then all nodes differ from it alike, and this rule is silent."
references: ["https://redis.io/docs/latest/commands/expire/"]
fix:
  - advice:
      - text: As root, enable NTP. If the clock jumps forward, keys with a TTL expire that much sooner.
        if: not in container
        shell: timedatectl set-ntp true
        where: host
      - text: Enable NTP on the host that runs the container, because a container uses the clock of its host.
        if: in container
tests:
  - name: five seconds ahead
    given:
      clock:
        - { node: "h:9001", skew_ms: 5000, uncertainty_ms: 2 }
        - { node: "h:9002", skew_ms: 0, uncertainty_ms: 2 }
        - { node: "h:9003", skew_ms: 1, uncertainty_ms: 2 }
    expect: [{ node: "h:9001", difference_ms: 4999, direction: ahead }]
  - name: this machine is wrong, a slow answer, or two nodes of which nobody knows which is right
    given:
      clock:
        - { node: "h:9001", skew_ms: -60000, uncertainty_ms: 2 }
        - { node: "h:9002", skew_ms: -60001, uncertainty_ms: 2 }
        - { node: "h:9003", skew_ms: -57500, uncertainty_ms: 1500 }
    expect: []
  - name: two nodes
    given:
      clock: [{ node: "h:9001", skew_ms: 5000, uncertainty_ms: 2 }, { node: "h:9002", skew_ms: 0, uncertainty_ms: 2 }]
    expect: []
