title: Network latency to a node is high
severity: warning
basis: observation
key: [node]
subjects: [node]
parameters:
  milliseconds: { default: 50, unit: "ms", meaning: round-trip time at which latency is reported }
sql: |
  WITH path AS (
    SELECT p.node AS node, p.round_trip_ms AS ms FROM network_path AS p
    UNION ALL
    SELECT p.peer, p.round_trip_ms FROM network_path AS p
  ),
  fastest AS (SELECT p.node AS node, MIN(p.ms) AS ms, COUNT(p.ms) AS paths FROM path AS p GROUP BY p.node),
  best AS (SELECT MIN(l.ms) AS ms FROM fastest AS l)
  SELECT l.node AS node, CAST(l.ms AS INTEGER) AS ms, CAST(b.ms + 1 AS INTEGER) AS usual_ms, k.device AS device,
    CASE WHEN k.queue IN ('netem', 'tbf') THEN k.queue END AS queue,
    CASE WHEN k.queue IN ('netem', 'tbf') THEN k.device END AS shaped, n.host AS host,
    -- A scan needs at least two round trips, and a ping must return within half of cluster-node-timeout.
    CAST(l.ms * 200 / MIN(COALESCE(n.node_timeout_ms, 15000), IIF(n.reply_ms > 500, n.reply_ms, 15000)) AS INTEGER) AS
      share_percent
  FROM fastest AS l
  JOIN best AS b
  JOIN node AS n ON n.node = l.node
  LEFT JOIN network_card AS k ON k.node = l.node
  -- High latency between all nodes is not the fault of one node.
  -- Report a node only if its latency is over 20 times that of the fastest pair of nodes.
  WHERE l.paths > 1 AND l.ms > :milliseconds AND l.ms > 20 * b.ms
message: >-
  The round-trip time between {node:node} and the other nodes is {ms} ms, compared with less than {usual_ms} ms
  elsewhere
impact: >-
  Every reply to clients and replicas is delayed.{#cluster} If the delay exceeds cluster-node-timeout, the node is
  considered down.{/cluster}
explain: |
  TCP measures the round-trip time of each connection. Here it is high for every peer, so the cause is this host's
  network path: a saturated or throttled link, a host in another region, or an artificial delay left over from a test.
  In a capture, the time from SYN to SYN-ACK is the latency, because the kernel responds at once. Within a data center,
  this time is below a millisecond. It can be measured only in a capture taken on the client side.
symptom_of: [network]
breaks: [speed]
may_cause: [bus, network/packet-loss, replication/link-flapping]
evidence:
  - { source: "ss -ti on the hosts", text: "{ms} ms" }
  - { source: "queueing discipline of {device}", text: "{queue}, which can be configured to delay packets" }
falsepositives:
  - "A node or client intentionally runs in another region. Mute the finding."
  - "The accept queue is full. In that case, only some handshakes are slow."
references: ["https://redis.io/docs/latest/operate/oss_and_stack/management/optimization/latency/"]
fix:
  - advice:
      - text: The traffic control (tc) rule "{queue}" on interface {shaped} delays packets. Unless that is intended,
          remove the rule as root.
        shell: tc qdisc del dev {shaped} root
        where: host
      - text: Find the hop that adds the latency.
        if: not shaped
      - if: node.peer
        on: node.peer
        shell: mtr -rwc 20 {host}
        where: host
        read_only: true
cases:
  capture:
    severity: notice
    basis: observation
    key: [server, client]
    subjects: { server: node, client: about }
    parameters:
      milliseconds: { default: 10, unit: "ms", meaning: "time from SYN to SYN-ACK at which latency is reported" }
    sql: |
      SELECT f.server AS server, f.client_host AS client, COUNT(*) AS connections,
        CAST(MIN(f.handshake_ms) AS INTEGER) AS ms, MIN(f.first_frame) AS frame
      FROM flow AS f
      WHERE f.handshake = 'answered' AND f.handshake_ms IS NOT NULL AND f.kind IN ('resp', 'bus', 'replication', 'tls')
        -- A SYN that waits for the end of an outage does not measure the round trip.
        AND f.handshake_ms < 900
      GROUP BY f.server, f.client_host
      HAVING MIN(f.handshake_ms) >= :milliseconds AND (COUNT(*) >= 2
        -- One slow TCP handshake may be chance, but slow replies to commands confirm that the latency is high.
        OR (SELECT MIN(c.p50_us) FROM traffic_command AS c
          WHERE c.node = f.server AND c.client = f.client_host AND c.timed >= 10) >= :milliseconds * 1000)
    message: >-
      The network round trip from {client} to {server:node} takes {ms} ms, measured in the TCP handshake of
      {connections:plural(connection)}
    impact: "Network latency delays every request, regardless of how fast the node is."
    evidence:
      - { source: "{client} to {server:node}", text: "SYN to SYN-ACK took at least {ms} ms: frame {frame}" }
    fix:
      - advice:
          - text: From {client}, find the hop that adds the latency.
            shell: mtr -rwc 20 {server.host}
            where: local
            read_only: true
          - text: If the client is far from the server, move the client to the server's zone, or use pipelining.
    breaks: [speed]
    may_cause: []
  # With two hosts, or with equally slow paths, no single node stands out.
  replica:
    title: Network latency between a master and its replica is high
    basis: observation
    sql: |
      SELECT l.node AS node, l.master AS master, CAST(MIN(p.round_trip_ms) AS INTEGER) AS ms, host_of(l.master) AS host
      FROM replica_link AS l
      JOIN network_path AS p ON p.node = l.node AND p.peer = l.master OR p.node = l.master AND p.peer = l.node
      -- The main query reports a master all of whose paths are much slower than the fastest one.
      WHERE (SELECT MIN(o.round_trip_ms) FROM network_path AS o WHERE l.master IN (o.node, o.peer))
        <= MAX(:milliseconds, 20 * (SELECT MIN(f.round_trip_ms) FROM network_path AS f))
      GROUP BY l.node
      -- Retransmissions inflate the round-trip time, and network/packet-loss reports them.
      HAVING MIN(p.round_trip_ms) > :milliseconds AND TOTAL(p.resent) * 20 <= TOTAL(p.sent)
    message: "The round-trip time between the replica {node:node} and its master {master:node} is {ms} ms"
    impact: "Writes reach the replica this much later, so its reads are older, and WAIT takes longer."
    evidence: [{ source: "ss -ti on the hosts", text: "{ms} ms" }]
    fix:
      - advice:
          - text: Unless the replica is meant to be far away, find the hop that adds the latency.
            shell: mtr -rwc 20 {host}
            where: host
            read_only: true
