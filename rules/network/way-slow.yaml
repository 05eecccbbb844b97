title: Network latency to a node is high
severity: warning
applies: ">=3.0"
key: [node]
subjects: [node]
sql: |
  WITH way AS (
    SELECT p.node AS node, p.round_trip_ms AS ms FROM network_path AS p WHERE p.round_trip_ms IS NOT NULL
    UNION ALL
    SELECT p.peer, p.round_trip_ms FROM network_path AS p WHERE p.round_trip_ms IS NOT NULL
  ),
  life AS (SELECT w.node AS node, MIN(w.ms) AS ms, COUNT(*) AS ways FROM way AS w GROUP BY w.node),
  best AS (SELECT MIN(l.ms) AS ms FROM life AS l)
  SELECT l.node AS node, CAST(l.ms AS INTEGER) AS ms, CAST(b.ms + 1 AS INTEGER) AS usual_ms, k.device AS device,
    CASE WHEN k.queue IN ('netem', 'tbf') THEN k.queue END AS queue,
    CASE WHEN k.queue IN ('netem', 'tbf') THEN k.device END AS shaped, n.host AS host
  FROM life AS l
  JOIN best AS b
  JOIN node AS n ON n.node = l.node
  LEFT JOIN network_card AS k ON k.node = l.node
  -- Even its fastest way is slow, while others are near each other.
  WHERE l.ways > 1 AND l.ms > 50 AND l.ms > 20 * b.ms
message: "packets between {node:node} and the other nodes take {ms} ms round trip, those between others less than {usual_ms} ms"
impact: "its clients and replicas wait that long for each reply; beyond cluster-node-timeout it is considered down"
explain: |
  TCP measures how long an answer takes on each connection. Here that is long for every other node, so it is this machine's network path:
  a saturated or throttled link, a machine in another region, a delay that somebody has set for a test and forgotten.
explains:
  - topology/node-slow
  - network/link-flapping
  - network/packet-loss
  - replication/replica-lagging
  - replication/link-flapping
  - topology/node-comes-and-goes
evidence:
  - { source: "ss -ti on the machines", text: "{ms} ms" }
  - { source: "queueing discipline of {device}", text: "{queue}, which can delay packets on purpose" }
falsepositives:
  - "A node in another region, on purpose: mute it."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/optimization/latency/"
fix:
  - advice: |
      See where the time goes, from another node's machine:
        mtr -rwc 20 {host}
      The interface is configured to delay packets; as root there:
        tc qdisc show dev {shaped}
        tc qdisc del dev {shaped} root
tests:
  - name: a delay that was forgotten
    given:
      network_path:
        - { node: "h:1", peer: "h:2", round_trip_ms: 0.2 }
        - { node: "h:1", peer: "h:3", round_trip_ms: 200.5 }
        - { node: "h:2", peer: "h:3", round_trip_ms: 201.0 }
      network_card: [{ node: "h:3", device: eth0, queue: netem }]
      node: [{ node: "h:1" }, { node: "h:2" }, { node: "h:3", host: h }]
    expect: [{ node: "h:3", ms: 200, queue: netem }]
  - name: all are far from each other
    given:
      network_path: [{ node: "h:1", peer: "h:2", round_trip_ms: 80.0 }, { node: "h:2", peer: "h:3", round_trip_ms: 90.0 }, { node: "h:3", peer: "h:1", round_trip_ms: 70.0 }]
      node: [{ node: "h:1" }, { node: "h:2" }, { node: "h:3" }]
    expect: []
