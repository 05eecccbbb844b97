title: "A node stalled and delayed its clients"
severity: error
basis: observation
client_effect: requests_hang
key: [node]
subjects: [node]
parameters:
  milliseconds: { default: 500, unit: "ms", meaning: "shortest pause that is reported" }
optional: [flow, traffic_command]
sql: |
  WITH stall AS (
    SELECT s.*, s.connections >= 3 OR s.ms >= :milliseconds * 2 AND (s.connections = 2 OR b.node IS NOT NULL) AS is_wide
    FROM traffic_stall AS s
    LEFT JOIN flow AS f ON f.stream = s.stream
    -- A late PONG on the cluster bus confirms a stall even if only one client connection was delayed.
    LEFT JOIN bus_lag AS b ON b.node = s.node AND s.cheap = 1 AND b.max_ms >= 1000
      AND ABS(b.ended_s - s.began_s - s.ms / 1000) < 0.2
    WHERE s.ms >= :milliseconds
      -- A request that got no TCP acknowledgment has not reached the server.
      AND (f.client_unheard_s > 0 AND f.server_zero_windows = 0
        AND f.unheard_frame BETWEEN s.first_frame AND s.last_frame) IS NOT 1
      AND (f.undelivered_bytes > 0) IS NOT 1
      -- On a distant server, every handshake or request takes about as long.
      AND (SELECT MIN(o.handshake_ms) * 2 > s.ms FROM flow AS o WHERE o.server = s.node) IS NOT 1
      AND (SELECT MIN(c.p50_us) * 2 > s.ms * 1000 FROM traffic_command AS c
        WHERE c.node = s.node AND c.timed >= 10) IS NOT 1
      -- For a single connection, the command and the network must both be ruled out.
      AND (is_wide OR s.ms >= :milliseconds * 2 AND s.cheap = 1 AND s.unanswered = 0
        AND (f.retransmissions + f.client_zero_windows + f.holes > 0) IS NOT 1)
  ),
  ranked AS (
    SELECT s.*, COUNT(*) OVER node AS times, MIN(s.began_at) OVER node AS first_at,
      MAX(s.began_at) OVER node AS last_at, MIN(s.first_frame) OVER node AS earliest_frame,
      MAX(s.last_frame) OVER node AS latest_frame,
      ROW_NUMBER() OVER (PARTITION BY s.node ORDER BY s.is_wide DESC, s.may_block, s.ms DESC) AS place
    FROM stall AS s WINDOW node AS (PARTITION BY s.node)
  )
  SELECT r.node AS node, CAST(r.ms AS INTEGER) AS ms, r.began_at AS at, r.connections AS connections,
    r.times AS times, r.first_at AS first_at, IIF(r.times > 1, r.last_at, NULL) AS last_at,
    IIF(r.times > 1, 'several', 'once') AS repeats,
    COALESCE(r.command, 'TLS') AS command, r.first_frame AS request_frame, r.last_frame AS reply_frame,
    r.earliest_frame AS earliest_frame, r.latest_frame AS latest_frame,
    IIF(r.unanswered, 'unanswered', 'answered') AS outcome,
    IIF(r.may_block, 'warning', NULL) AS severity,
    CASE WHEN r.command IS NULL THEN 'tls' WHEN r.is_wide IS NOT 1 THEN 'one_client' END AS "case",
    r.times = 1 AND r.unanswered = 0 AS is_over
  FROM ranked AS r WHERE r.place = 1
message: "{node:node} stalled for {outcome}{ms} ms at {at:time}, delaying {connections:plural(connection)}{repeats}"
impact: "Requests hang during a stall{#cluster}. If a stall exceeds the node timeout, other nodes mark the node as
  failed{/cluster}."
words:
  outcome: { answered: "", unanswered: "at least " }
  repeats: { once: "", several: ". The node stalled {times:plural(time)} from {first_at:time} to {last_at:time}" }
explain: |
  Requests were waiting, and the node sent nothing to any client in the capture. Possible causes are a slow command from
  one client (reported as the cause if it is in the capture), CLIENT PAUSE, fork with transparent huge pages, swap, a
  full disk with appendfsync always, or a paused VM.
symptom: true
symptom_of: [speed]
breaks: [timely_replies]
may_cause: [replication, bus]
evidence:
  - { source: "{node:node}", text: "no reply from frame {request_frame} ({command}) to frame {reply_frame}" }
falsepositives:
  - "Under TLS, several clients that are usually answered at once wait in blocking commands at the same time."
  - "The capture was paused. In that case, it shows no traffic for any node in either direction."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/optimization/latency/"
fix:
  - advice:
      - text: >-
          Look for a slow command or a latency event at the time of the stall. If you find none, check the host's CPU
          load and swap.
        run: SLOWLOG GET 10
      - run: LATENCY LATEST
      - text: Check latest_fork_usec for a slow fork.
        run: INFO stats
cases:
  one_client:
    title: A node stalled and delayed a normally fast command
    severity: warning
    client_effect: slow
    message: "{node:node} stalled for {ms} ms at {at:time}, delaying a normally fast command ({command}){repeats}"
  tls:
    title: A node appears to have stalled and delayed its TLS clients
    basis: inferred_cause
    rests_on: the times of encrypted packets
    message: >-
      {node:node} appears to have stalled for {outcome}{ms} ms at {at:time}, delaying
      {connections:plural(TLS connection)}{repeats}
    impact: "Requests hang during a stall. This is an estimate, because a blocking command looks like a slow one under
      TLS."
