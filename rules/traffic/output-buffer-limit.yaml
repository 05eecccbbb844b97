title: A node closes the connection of a client that does not read
severity: error
applies: ">=3.0"
key: [client, server]
subjects: { server: node, client: about }
sql: |
  SELECT f.client_host AS client, f.server AS server, COUNT(*) AS count, SUM(f.server_bytes) AS bytes, MIN(f.last_frame) AS frame,
    MIN(f.stream) AS stream, MAX(CASE WHEN f.kind = 'replication' THEN 'replica' ELSE 'client' END) AS who
  FROM flow AS f
  WHERE f.client_zero_windows > 0 AND f.closed_by = 'server' AND f.kind IN ('resp', 'replication') AND f.said_quit = 0
  GROUP BY f.client_host, f.server
message: "{server:node} closed the connection of {client} ({who}), which did not read: {count:plural(time)}, frame {frame}"
impact: "a subscriber loses messages; a replica restarts its sync, and may do so forever"
explain: |
  What a client has not read yet waits in its output buffer. Above client-output-buffer-limit (normal: none; replica: 256 MB, or 64 MB
  for a minute; pubsub: 32 MB, or 8 MB for a minute) the server closes the connection at once. The client had closed its window before.
explains:
  - traffic/connection-churn
  - traffic/full-resync-loop
evidence:
  - { source: "{server:node} to {client}", text: "closed by the server with the client's window at 0: frame {frame}, tcp.stream eq {stream}" }
falsepositives:
  - "A client that sends QUIT, or disconnects."
references:
  - "https://redis.io/docs/latest/develop/reference/clients/"
fix:
  - advice: |
      Have the client read faster; raise the limit where appropriate:
        redis-cli -u redis://{server} CONFIG SET client-output-buffer-limit "replica 512mb 128mb 60"
tests:
  - name: a subscriber
    given:
      flow: [{ kind: resp, client_host: 10.0.0.9, server: "10.0.0.1:7001", client_zero_windows: 3, server_bytes: 100000, closed_by: server, said_quit: 0, last_frame: 50, stream: 2 }]
    expect: [{ client: 10.0.0.9, server: "10.0.0.1:7001", count: 1, who: client }]
  - name: a replica
    given:
      flow: [{ kind: replication, client_host: 10.0.0.9, server: "10.0.0.1:7001", client_zero_windows: 3, server_bytes: 100000, closed_by: server, said_quit: 0, last_frame: 50, stream: 2 }]
    expect: [{ who: replica }]
  - name: it reads, it closes itself, QUIT, still open, the bus
    given:
      flow:
        - { kind: resp, client_host: 10.0.0.9, server: "10.0.0.1:7001", client_zero_windows: 0, server_bytes: 100000, closed_by: server, said_quit: 0, last_frame: 50, stream: 2 }
        - { kind: resp, client_host: 10.0.0.9, server: "10.0.0.1:7001", client_zero_windows: 3, server_bytes: 100000, closed_by: client, said_quit: 0, last_frame: 50, stream: 3 }
        - { kind: resp, client_host: 10.0.0.9, server: "10.0.0.1:7001", client_zero_windows: 3, server_bytes: 100000, closed_by: server, said_quit: 1, last_frame: 50, stream: 4 }
        - { kind: resp, client_host: 10.0.0.9, server: "10.0.0.1:7001", client_zero_windows: 3, server_bytes: 100000, said_quit: 0, last_frame: 50, stream: 5 }
        - { kind: bus, client_host: 10.0.0.9, server: "10.0.0.1:7001", client_zero_windows: 3, server_bytes: 100000, closed_by: server, said_quit: 0, last_frame: 50, stream: 6 }
    expect: []
