title: A node's replies to cluster bus pings are late
severity: warning
basis: observation
key: [node]
subjects: [node]
parameters:
  milliseconds: { default: 500, unit: "ms", meaning: "delay at which a pong is considered late" }
sql: |
  SELECT l.node AS node, CAST(l.max_ms AS INTEGER) AS ms, l.max_frame AS frame, l.stream AS stream, l.pongs AS pongs
  FROM bus_lag AS l
  WHERE l.max_ms >= :milliseconds
message: "A pong from {node:node} passed the capture point {ms} ms after the cluster bus ping"
impact: "If the delay exceeds the node timeout, other nodes mark the node as failed."
explain: |
  One thread serves both the cluster bus and clients. Anything that blocks this thread (a slow command, fork, swap, a
  paused VM) delays pongs, so the stall is visible even if the capture has no client traffic. A pong that takes longer
  than half the node timeout causes the peer to reconnect.
symptom: true
symptom_of: [speed, bus]
evidence:
  - { source: "{node:node}",
      text: "pong after {ms} ms: frame {frame}, tcp.stream eq {stream}, {pongs:plural(pong)} seen in all" }
falsepositives:
  - "Pings near a gap in the capture are not counted."
references: ["https://redis.io/docs/latest/operate/oss_and_stack/management/optimization/latency/"]
fix:
  - advice:
      - text: >-
          Look for a slow command or a latency event at the time of the delay. If you find none, check the host's CPU
          load and swap, and the network path to it.
        run: SLOWLOG GET 10
      - run: LATENCY LATEST
