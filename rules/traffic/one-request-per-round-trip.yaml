title: A client sends many requests one at a time
severity: notice
basis: inference
rests_on: a pace of requests that matches the round-trip time
key: [client, node, command]
subjects: { node: node, client: about }
parameters:
  requests: { default: 100, unit: requests, meaning: length of the shortest run that is reported }
sql: |
  SELECT f.client_host AS client, f.server AS node, f.run_command AS command, MAX(f.run_requests) AS requests,
    CAST(f.run_seconds * 1000 AS INTEGER) AS ms, f.run_frame AS first_frame, f.stream AS stream
  FROM flow AS f
  LEFT JOIN traffic_command AS c ON c.client = f.client_host AND c.node = f.server AND c.command = f.run_command
  WHERE f.run_requests >= :requests AND f.run_seconds >= 0.25
    -- A client that pauses between its requests would gain nothing from a pipeline. Without the handshake, only a
    -- capture near the client shows the round trip, as the latency of the requests.
    AND f.run_seconds * 1000 / f.run_requests < 3 * MAX(COALESCE(f.round_trip_ms, 0), COALESCE(c.p50_us, 0) / 1000)
    -- The network takes most of the time only if it is slower than loopback.
    AND COALESCE(f.round_trip_ms, c.p50_us / 1000) >= 0.5
  GROUP BY f.client_host, f.server, f.run_command
message: >-
  {client} sent {requests:number} {command} requests to {node:node} in {ms:number} ms, and waited for each reply before
  the next request
impact: Each request costs a network round trip, however fast the node is.
explain: |
  A loop that sends one request at a time spends nearly all its time waiting for the network. The server's statistics
  and slow log show nothing, because each command is fast. A pipeline, or a command for several keys such as MGET, needs
  one round trip for the whole batch.
evidence:
  - { source: "{client} to {node:node}", text: "from frame {first_frame}, tcp.stream eq {stream}" }
falsepositives:
  - "Each request depends on the reply to the one before."
  - "A benchmark without pipelining."
references:
  - "https://redis.io/docs/latest/develop/using-commands/pipelining/"
fix:
  - advice:
      - text: Make the application send these requests in a pipeline, or use a command for several keys, such as MGET.
