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
cases:
  pauses:
    basis: observation
    suspect: true
    symptom: false
    symptom_of: []
    key: [node, kind]
    sql: |
      SELECT p.node AS node, MAX(p.pauses, COALESCE(p.stalls, 0)) AS stalls, p.worst_ms AS worst_ms,
        p.window_ms AS window_ms, IIF(p.pauses > 0, 'pause', 'stall') AS kind, p.worst_ms AS amount,
        IIF(p.pauses > 0 AND COALESCE(p.worst_ms > c.timeout_ms, p.pauses > 1 AND p.worst_ms >= 200), NULL, 'notice')
          AS severity
      FROM complaint AS c, ping_series AS p WHERE p.pauses > 0 OR p.stalls > 0
    message: "{node:node} stalled {stalls:plural(time)} in {window_ms} ms, for up to {worst_ms} ms"
    evidence: []
    fix:
      - advice:
          - text: Find out why the node pauses. A client timeout above {worst_ms} ms only hides the problem.
            rcdoctor: why slow {node} --for 30s
