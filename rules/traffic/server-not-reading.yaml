title: A node stopped reading client requests
severity: warning
basis: observation
key: [server]
subjects: { server: node }
parameters:
  seconds:
    default: 0.2
    unit: s
    meaning: minimum duration of a zero window; shorter ones are normal for large pipelines
sql: |
  SELECT f.server AS server, SUM(f.server_zero_windows) AS count, COUNT(*) AS connections,
    MIN(f.first_frame) AS first_frame, MIN(f.stream) AS stream
  FROM flow AS f
  WHERE f.server_zero_windows > 0 AND f.kind = 'resp' AND f.was_reset = 0
    AND COALESCE(f.server_zero_window_s, :seconds) >= :seconds
  GROUP BY f.server
message: >-
  {server:node} stopped reading requests on {connections:plural(connection)}. Its TCP receive window was full
  {count:plural(time)}
impact: "Clients are blocked while they try to send requests."
explain: |
  A zero window from the node means that its receive buffer is full because the server is not reading from the socket.
  The server is busy with a slow operation, stopped, or starved of CPU time. A client that sends faster than one thread
  can process has the same effect.
symptom: true
symptom_of: [speed, timely_replies]
evidence:
  - { source: "{server:node}", text: "window 0 from the server: tcp.stream eq {stream}" }
falsepositives:
  - "An RST carries a zero window, too."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/optimization/latency/"
fix:
  - advice:
      - text: >-
          Look for a slow command or a latency event at the time of the stall. If you find none, check the host's CPU
          load and swap.
        on: server
        run: SLOWLOG GET 10
      - on: server
        run: LATENCY LATEST
