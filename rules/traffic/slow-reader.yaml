title: A client reads more slowly than a node sends
severity: warning
basis: observation
key: [client, server]
subjects: { server: node, client: about }
sql: |
  SELECT f.client_host AS client, f.server AS server, SUM(f.client_zero_windows) AS count, SUM(f.server_bytes) AS bytes,
    MIN(f.first_frame) AS first_frame, MIN(f.stream) AS stream
  FROM flow AS f
  WHERE f.client_zero_windows > 0
    AND (f.kind IN ('resp', 'replication') OR f.kind = 'unknown'
      AND EXISTS (SELECT 1 FROM flow AS o WHERE o.server = f.server AND o.kind = 'resp'))
    -- A RST packet advertises a zero TCP window, so one zero window on a reset connection is normal.
    AND (f.was_reset = 0 OR f.client_zero_windows > 1)
    -- Large replies briefly fill the window of a healthy client. A longer pause makes the server probe the window.
    AND NOT COALESCE(f.kind = 'resp' AND f.replies > 0 AND f.unanswered + f.unasked + f.unanswered_probes = 0, 0)
    -- A replica can pause briefly and still keep up, so up to five zero windows are normal on a replication link.
    AND (f.kind <> 'replication' OR f.client_zero_windows > 5)
  GROUP BY f.client_host, f.server
message: >-
  {client} did not keep up with the data from {server:node}. The client's TCP receive window was full
  {count:plural(time)}
impact: "The node buffers the replies in memory and closes the connection when they exceed client-output-buffer-limit."
explain: |
  A zero window means that the receive buffer is full. The client is not reading from its socket, because it is busy
  with earlier replies, stopped, or too slow for a subscription or MONITOR. If the client is a replica, its disk or CPU
  can't keep up.
may_cause: [clients/slow-readers-cut-off]
evidence:
  - source: "{client} from {server:node}"
    text: "window 0 from the client: tcp.stream eq {stream}, {bytes:bytes} received in all"
falsepositives:
  - "An RST carries a zero window, too."
references:
  - "https://redis.io/docs/latest/develop/reference/clients/"
fix:
  - advice:
      - text: See how much output is queued for the client, in the omem field.
        on: server
        run: CLIENT LIST
      - text: Make the client read in a separate thread, or fetch less at once.
