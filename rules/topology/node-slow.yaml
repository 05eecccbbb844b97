title: A node responds much more slowly than the other nodes
severity: warning
basis: observation
key: [node]
subjects: [node]
confirm: 2s
sql: |
  WITH ranked AS MATERIALIZED (
    SELECT n.node AS node, n.reply_ms AS ms, ROW_NUMBER() OVER (ORDER BY n.reply_ms) AS place, COUNT(*) OVER () AS nodes
    FROM node AS n
    WHERE n.state = 'answered' AND n.reply_ms IS NOT NULL
  ),
  middle AS MATERIALIZED (SELECT r.ms AS ms FROM ranked AS r WHERE r.place = (r.nodes + 1) / 2)
  SELECT r.node AS node, n.port AS port, CAST(r.ms AS INTEGER) AS ms, CAST(m.ms AS INTEGER) AS usual_ms,
    0 AS last_seconds
  FROM ranked AS r
  JOIN middle AS m ON r.ms > 500 AND r.ms > 10 * m.ms
  JOIN node AS n ON n.node = r.node
  WHERE r.nodes >= 3
message: "{node:node} took {ms:number} ms to respond, compared with {usual_ms:number} ms for the other nodes"
impact: >-
  All clients of the node see this latency.{#cluster} If the latency exceeds cluster-node-timeout, the node is marked as
  failed.{/cluster}
explain: |
  If the network is fast, the server itself is slow. Possible causes are CPU throttling or contention, swapping, and a
  continuous series of slow commands.
  To check manually: run redis-cli --latency against the node, and redis-cli --intrinsic-latency on its host.
symptom: true
symptom_of: [speed]
evidence:
  - { source: "{node:node} INFO and other commands", text: "responded after {ms} ms" }
falsepositives:
  - "The node is in a distant network. In that case, connecting is slow too."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/optimization/latency/"
fix:
  - advice:
      - text: Look for slow commands, CPU limits and swapping.
        rcdoctor: why slow {node}
      - text: Check which processes use the host's CPUs.
        shell: top -b -n 1 | head -15
        where: host
        read_only: true
