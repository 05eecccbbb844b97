title: A client opens a connection for nearly every command
severity: warning
applies: ">=3.0"
key: [client, node]
subjects: { node: node, client: about }
parameters:
  minimum: { default: 30, unit: "connections", meaning: "fewer say nothing" }
sql: |
  SELECT p.client AS client, p.node AS node, p.connections AS connections, p.short_lived AS short_lived, p.commands AS commands,
    CAST(p.connections / MAX(q.seconds, 1) AS INTEGER) AS per_second
  FROM traffic_peer AS p
  JOIN capture_quality AS q
  WHERE p.short_lived >= :minimum AND p.short_lived * 10 >= p.connections * 8
    AND p.connections >= MAX(q.seconds, 1) * 2
message: "{client} opens {per_second:plural(connection)} a second to {node:node}; {short_lived} of {connections} end after two commands or fewer"
impact: "connecting costs more than the commands themselves, and each closed connection ties up a client port for a minute"
explain: |
  Opening a connection costs a round trip and the node some tens of microseconds, with TLS milliseconds. Clients should keep their
  connections (a pool), also in PHP and in functions that are started for each request. Above a few hundred a second the client runs
  out of ports.
explains: []
evidence:
  - { source: "{client} to {node:node}", text: "{connections:plural(connection)}, {commands:plural(command)}" }
falsepositives:
  - "Health checks: one connection now and then."
  - "A replica that can't log in: it is named as the cause."
references:
  - "https://redis.io/docs/latest/develop/reference/clients/"
fix:
  - advice: |
      Use a connection pool or persistent connections (pconnect in PHP) in the client on {client}.
tests:
  - name: one command each
    given:
      traffic_peer: [{ client: 10.0.0.9, node: "10.0.0.1:7001", connections: 40, short_lived: 32, commands: 40 }]
      capture_quality: [{ seconds: 20.0 }]
    expect: [{ client: 10.0.0.9, node: "10.0.0.1:7001", connections: 40, short_lived: 32, per_second: 2 }]
  - name: few, long ones, spread over a long time
    given:
      traffic_peer:
        - { client: 10.0.0.9, node: "10.0.0.1:7001", connections: 40, short_lived: 29, commands: 40 }
        - { client: 10.0.0.8, node: "10.0.0.1:7001", connections: 100, short_lived: 79, commands: 40000 }
        - { client: 10.0.0.7, node: "10.0.0.1:7001", connections: 39, short_lived: 39, commands: 39 }
      capture_quality: [{ seconds: 20.0 }]
    expect: []
