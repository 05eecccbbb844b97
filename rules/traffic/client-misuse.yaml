title: A client's requests point to a bug in the application
severity: warning
basis: inference
rests_on: the order and timing of the requests
data_loss: true
key: [client, access_pattern]
subjects: { node: node, client: about }
tables:
  threshold:
    columns: [access_pattern, minimum]
    rows:
      - [behind_blocking, 10]
      - [abandons_blocking, 10]
      - [abandons_pipeline, 5]
      - [reads_while_muted, 3]
      - [malformed_request, 3]
      - [reads_from_now, 10]
      - [open_transaction, 20]
      - [split_request, 10]
      - [expiry_in_past, 10]
      - [expiry_in_ms, 10]
sql: |
  SELECT h.client AS client, h.node AS node, h.access_pattern AS access_pattern, SUM(h.count) AS count,
    MIN(h.first_frame) AS first_frame,
    h.stream AS stream, h.access_pattern AS "case"
  FROM traffic_pattern AS h
  JOIN threshold AS k ON k.access_pattern = h.access_pattern
  -- An application that shuts down drops all its connections at once, which can look like a bug. A real bug keeps
  -- recurring, so it must be seen for at least 1.5 seconds.
  WHERE h.seconds >= 1.5
    -- A blocking command returns nil when it times out. A client that received nil has therefore waited long enough.
    AND NOT (h.access_pattern = 'abandons_blocking' AND EXISTS (
      SELECT 1 FROM traffic_command AS c
      WHERE c.client = h.client AND c.misses > 0 AND (c.command GLOB 'B[LRZ]*' OR c.command GLOB 'XREAD*')))
    -- Passing $ to XREAD is correct until the first entry arrives, so calls with an empty reply are not mistakes.
    AND (h.access_pattern <> 'reads_from_now' OR EXISTS (SELECT 1 FROM traffic_command AS c
      WHERE c.client = h.client AND c.node = h.node AND c.command = 'XREAD' AND h.count - c.misses >= k.minimum
        AND h.count * 10 >= c.calls * 9))
  GROUP BY h.client, h.access_pattern
  HAVING SUM(h.count) >= k.minimum
explain: |
  The server behaves correctly, so neither its counters nor its slow log show anything. The mistake is visible only in
  the order and timing of the requests on one connection.
evidence:
  - { source: "{client} to {node:node}", text: "frame {first_frame}, tcp.stream eq {stream}" }
falsepositives:
  - "Workers that are stopped one by one, or a wrong clock on the capturing host."
references:
  - "https://redis.io/docs/latest/develop/clients/pools-and-muxing/"
cases:
  behind_blocking:
    message: >-
      {client} sends commands on a connection that is still waiting in a blocking command (seen {count:plural(time)})
    impact: "The other commands are delayed until the blocking command returns."
    fix:
      - advice:
          - text: Make the application use a separate connection for blocking commands.
  abandons_blocking:
    breaks: [sessions]
    message: "{client} disconnected during a blocking command {count:plural(time)}, probably because its socket timeout
      is shorter than the command's timeout"
    impact: "The client reconnects constantly. An element that is popped during a disconnect is lost."
    fix:
      - advice:
          - text: Make the application's socket timeout longer than the timeout of the blocking command.
  abandons_pipeline:
    breaks: [sessions]
    message: "{client} closes connections without reading the replies to its pipelines (seen {count:plural(time)})"
    impact: "The server drops the requests that it has not read yet."
    fix:
      - advice:
          - text: Make the application read all replies before it closes a connection.
  reads_while_muted:
    message: >-
      {client} sends reads on a connection where CLIENT REPLY OFF is still in effect (seen {count:plural(time)})
    impact: "These requests never get a reply."
    fix:
      - advice:
          - text: Make the application turn replies back on before it returns a connection to the pool.
  malformed_request:
    breaks: [sessions]
    explains: [clients/commands-refused, traffic/protocol-error]
    message: "{client} sends requests whose declared lengths do not match their data (seen {count:plural(time)})"
    impact: "The server stores truncated values or closes the connection."
    fix:
      - advice:
          - text: Make the application count lengths in bytes rather than characters, and give each thread its own
              connection.
  reads_from_now:
    message: "{client} passes $ to every XREAD instead of the last ID that it received (seen {count:plural(time)})"
    impact: "The client misses entries that are added between two calls."
    fix:
      - advice:
          - text: Make the application pass $ only to the first XREAD, and the last ID it received to each later call.
  open_transaction:
    explains: [clients/commands-refused]
    message: "{client} keeps using a connection with an unfinished MULTI transaction (seen {count:plural(time)})"
    impact: "Commands on that connection return QUEUED and are not executed."
    fix:
      - advice:
          - text: Make the application send EXEC or DISCARD on every code path before it returns a connection to the
              pool.
  split_request:
    message: "{client} splits requests into several TCP writes, probably without TCP_NODELAY (seen
      {count:plural(time)})"
    impact: "Each request waits 40 ms for a delayed ACK."
    fix:
      - advice:
          - text: Make the application set TCP_NODELAY, or send each request in a single write.
  expiry_in_past:
    message: "{client} sets expiration times in the past (seen {count:plural(time)}). The client's clock, time zone or
      time unit may be wrong"
    impact: "The affected keys are deleted immediately."
    fix:
      - advice:
          - text: Check the clock, time zone and time unit on {client}, or make the application use EXPIRE with a
              duration.
  expiry_in_ms:
    message: >-
      {client} sets expiration timestamps that are 1000 times too large, such as milliseconds instead of seconds (seen
      {count:plural(time)})
    impact: "The affected keys effectively never expire."
    fix:
      - advice:
          - text: "Correct the unit in the application: EXPIREAT takes seconds, and PEXPIREAT takes milliseconds."
