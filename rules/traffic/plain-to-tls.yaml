title: A client connects to a TLS port without TLS
severity: error
applies: ">=3.0"
key: [client, node]
subjects: { node: node, client: about }
sql: |
  SELECT f.client_host AS client, f.server AS node, COUNT(*) AS connections, MIN(f.first_frame) AS first_frame,
    MIN(f.stream) AS stream
  FROM flow AS f
  WHERE f.kind = 'resp'
    AND (
      f.answered_tls = 1
      -- Newer servers close silently; that the port speaks TLS is told by who did.
      OR f.commands > 0 AND f.server_bytes = 0 AND f.closed_by = 'server' AND f.one_sided = 0 AND f.holes = 0
        AND EXISTS (SELECT 1 FROM flow AS t WHERE t.server = f.server AND t.kind = 'tls' AND t.server_bytes > 0)
    )
  GROUP BY f.client_host, f.server
message: "{client} sends plain text to {node:node}, which requires TLS: {connections:plural(connection)}, first in frame {first_frame}"
impact: "no command gets through"
explain: |
  The client's first bytes are a plain-text command. The server expects a TLS ClientHello, says so with a TLS alert, and closes.
  What the client sent, maybe a password, went over the network unencrypted anyway.
explains:
  - traffic/connection-churn
evidence:
  - { source: "{client} to {node:node}", text: "a command in plain text answered with a TLS alert, or not at all: frame {first_frame}, tcp.stream eq {stream}" }
falsepositives:
  - "Two ports of one node: the plain one is port, the other tls-port."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/security/encryption/"
fix:
  - advice: |
      Turn TLS on in the client (rediss:// instead of redis://, redis-cli --tls --cacert FILE), or point it at the plain port.
tests:
  - name: redis-cli without --tls
    given:
      flow:
        - { kind: resp, client_host: 10.0.0.9, server: "10.0.0.1:7001", answered_tls: 1, first_frame: 4, stream: 1 }
        - { kind: resp, client_host: 10.0.0.9, server: "10.0.0.1:7001", answered_tls: 1, first_frame: 2, stream: 0 }
    expect: [{ client: 10.0.0.9, node: "10.0.0.1:7001", connections: 2, first_frame: 2 }]
  - name: closed silently, where others speak TLS
    given:
      flow:
        - { kind: resp, client_host: 10.0.0.9, server: "10.0.0.1:7001", commands: 1, server_bytes: 0, closed_by: server, one_sided: 0, holes: 0, answered_tls: 0, first_frame: 2, stream: 0 }
        - { kind: tls, client_host: 10.0.0.8, server: "10.0.0.1:7001", server_bytes: 2000, answered_tls: 0, first_frame: 2, stream: 1 }
    expect: [{ client: 10.0.0.9, node: "10.0.0.1:7001", connections: 1 }]
  - name: answered, closed by the client, one direction, a hole, nobody speaks TLS, no command
    given:
      flow:
        - { kind: resp, client_host: 10.0.0.9, server: "10.0.0.1:7001", commands: 1, server_bytes: 9, closed_by: server, one_sided: 0, holes: 0, answered_tls: 0, first_frame: 2, stream: 0 }
        - { kind: resp, client_host: 10.0.0.9, server: "10.0.0.1:7001", commands: 1, server_bytes: 0, closed_by: client, one_sided: 0, holes: 0, answered_tls: 0, first_frame: 2, stream: 0 }
        - { kind: resp, client_host: 10.0.0.9, server: "10.0.0.1:7001", commands: 1, server_bytes: 0, closed_by: server, one_sided: 1, holes: 0, answered_tls: 0, first_frame: 2, stream: 0 }
        - { kind: resp, client_host: 10.0.0.9, server: "10.0.0.1:7001", commands: 1, server_bytes: 0, closed_by: server, one_sided: 0, holes: 1, answered_tls: 0, first_frame: 2, stream: 0 }
        - { kind: resp, client_host: 10.0.0.9, server: "10.0.0.1:7001", commands: 0, server_bytes: 0, closed_by: server, one_sided: 0, holes: 0, answered_tls: 0, first_frame: 2, stream: 0 }
        - { kind: resp, client_host: 10.0.0.9, server: "10.0.0.2:7001", commands: 1, server_bytes: 0, closed_by: server, one_sided: 0, holes: 0, answered_tls: 0, first_frame: 2, stream: 0 }
        - { kind: tls, client_host: 10.0.0.8, server: "10.0.0.1:7001", server_bytes: 2000, answered_tls: 0, first_frame: 2, stream: 1 }
        - { kind: tls, client_host: 10.0.0.8, server: "10.0.0.2:7001", server_bytes: 0, answered_tls: 0, first_frame: 2, stream: 1 }
    expect: []
  - name: a plain port, and TLS on both sides
    given:
      flow:
        - { kind: resp, client_host: 10.0.0.9, server: "10.0.0.1:7001", answered_tls: 0, first_frame: 2, stream: 0 }
        - { kind: tls, client_host: 10.0.0.9, server: "10.0.0.1:7001", answered_tls: 1, first_frame: 2, stream: 1 }
    expect: []
