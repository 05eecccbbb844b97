title: The cluster bus links of a node keep reconnecting
severity: warning
applies: ">=7.0"
key: [node]
subjects: [node]
confirm: 2s
sql: |
  WITH link AS (
    SELECT l.observer AS node, 'from' AS direction, l.age_ms AS age_ms, p.uptime_seconds AS other_uptime
    FROM bus_link AS l JOIN node AS p ON p.node = l.peer
    WHERE l.direction = 'to'
    UNION ALL
    SELECT l.peer AS node, 'to' AS direction, l.age_ms AS age_ms, p.uptime_seconds AS other_uptime
    FROM bus_link AS l JOIN node AS p ON p.node = l.observer
    WHERE l.direction = 'to'
  ), side AS (
    -- Bus links normally stay open, so a new link between two long-running nodes must have been reconnected.
    SELECT k.node AS node, k.direction AS direction, SUM(k.age_ms < 60000 AND k.other_uptime > 3600) AS young,
      COUNT(*) AS links, MIN(k.age_ms) / 1000 AS youngest_seconds
    FROM link AS k JOIN node AS n ON n.node = k.node AND n.uptime_seconds > 3600
    GROUP BY k.node, k.direction
  )
  -- If most links to or from one node have reconnected, the cause is probably that node rather than its peers.
  SELECT s.node AS node, s.direction AS direction, MAX(s.young) AS young, s.links AS links,
    s.youngest_seconds AS youngest_seconds
  FROM side AS s
  WHERE s.young * 2 > s.links AND (s.direction = 'from' OR s.links > 1)
  GROUP BY s.node
message: >-
  {young} of {links} cluster bus links {direction} {node:node} were reconnected in the last minute, although the nodes
  have been up for hours
impact: "Failover votes and failure reports are lost while a link reconnects."
words:
  direction:
    from: "from"
    to: "to"
explain: |
  A bus link normally stays open as long as both servers are running. If most of a node's links are new, they are being
  closed by a firewall that drops idle or long-lived connections, full buffers, or pauses of the node longer than half
  of cluster-node-timeout, after which the other nodes reopen the link. If only the links to a node are new, the problem
  is the path to its bus port.
  To check manually: CLUSTER LINKS shows the time at which each link was created.
symptom: true
symptom_of: [bus]
evidence:
  - { source: "{node:node} CLUSTER LINKS", text: "{young} of {links} links are new; the newest is
      {youngest_seconds:duration} old" }
falsepositives:
  - "The node or its peer has just started."
  - "A network interruption that has just ended."
references: ["https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/"]
fix:
  - advice:
      - text: Check whether the node stalls, which makes the other nodes reopen their links.
        rcdoctor: why slow {node}
      - text: Otherwise look for packet loss, or for a firewall or proxy that closes connections to the bus port.
