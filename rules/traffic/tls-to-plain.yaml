title: A client speaks TLS to a plain-text port
severity: error
applies: ">=3.0"
key: [client, node]
subjects: { node: node, client: about }
sql: |
  SELECT f.client_host AS client, f.server AS node, COUNT(*) AS connections, MIN(f.first_frame) AS first_frame,
    MIN(f.stream) AS stream
  FROM flow AS f
  WHERE f.kind = 'tls' AND f.handshake = 'answered' AND f.client_bytes > 0 AND f.server_bytes = 0 AND f.one_sided = 0
    AND f.holes = 0
  GROUP BY f.client_host, f.server
message: "{client} sends {node:node} a TLS hello and gets no answer: {connections:plural(connection)}, first in frame {first_frame}"
impact: "the client waits until its own timeout; the server waits for the end of a line that never comes"
explain: |
  The first bytes of the connection are a TLS ClientHello. A server without TLS treats them as an inline command and
  waits for its end, so it stays silent and keeps the connection. A port that speaks TLS answers with a ServerHello at once.
explains:
  - traffic/idle-closed
  - traffic/connection-churn
evidence:
  - { source: "{client} to {node:node}", text: "ClientHello without an answer: frame {first_frame}, tcp.stream eq {stream}" }
falsepositives:
  - "A port that speaks TLS: it answers."
  - "A capture that has the client's direction only."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/security/encryption/"
fix:
  - advice: |
      Point the client at the TLS port (tls-port), or turn TLS off in it (redis:// instead of rediss://).
tests:
  - name: a ClientHello without an answer
    given:
      flow: [{ kind: tls, client_host: 10.0.0.9, server: "10.0.0.1:7001", handshake: answered, client_bytes: 517, server_bytes: 0, one_sided: 0, holes: 0, first_frame: 1, stream: 0 }]
    expect: [{ client: 10.0.0.9, node: "10.0.0.1:7001", connections: 1 }]
  - name: a TLS port, one direction only, a hole, in plain text, without its start
    given:
      flow:
        - { kind: tls, client_host: 10.0.0.9, server: "10.0.0.1:7001", handshake: answered, client_bytes: 517, server_bytes: 2000, one_sided: 0, holes: 0, first_frame: 1, stream: 0 }
        - { kind: tls, client_host: 10.0.0.9, server: "10.0.0.1:7001", handshake: answered, client_bytes: 517, server_bytes: 0, one_sided: 1, holes: 0, first_frame: 1, stream: 1 }
        - { kind: tls, client_host: 10.0.0.9, server: "10.0.0.1:7001", handshake: answered, client_bytes: 517, server_bytes: 0, one_sided: 0, holes: 1, first_frame: 1, stream: 2 }
        - { kind: resp, client_host: 10.0.0.9, server: "10.0.0.1:7001", handshake: answered, client_bytes: 517, server_bytes: 0, one_sided: 0, holes: 0, first_frame: 1, stream: 3 }
        - { kind: tls, client_host: 10.0.0.9, server: "10.0.0.1:7001", handshake: missed, client_bytes: 517, server_bytes: 0, one_sided: 0, holes: 0, first_frame: 1, stream: 4 }
        - { kind: tls, client_host: 10.0.0.9, server: "10.0.0.1:7001", handshake: answered, client_bytes: 0, server_bytes: 0, one_sided: 0, holes: 0, first_frame: 1, stream: 5 }
    expect: []
