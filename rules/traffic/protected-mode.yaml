title: Protected mode rejects clients
severity: error
applies: ">=3.0"
key: [client, node]
subjects: { node: node, client: about }
sql: |
  SELECT l.client AS client, l.node AS node, l.count AS connections, l.first_frame AS first_frame, l.stream AS stream
  FROM traffic_login AS l
  WHERE l.outcome = 'protected'
message: "{node:node} rejects {client}: protected mode, {connections:plural(connection)}, first in frame {first_frame}"
impact: "nobody outside of that machine can use the node, not even the other nodes' replicas"
explain: |
  A server with no password and no bind directive answers everyone who does not come from its own machine with
  -DENIED at once and disconnects. It has done so since 3.2. The bus port has no protected mode, so the cluster looks healthy.
explains:
  - traffic/masterdown
  - traffic/connection-churn
evidence:
  - { source: "{client} to {node:node}", text: "-DENIED before any request: frame {first_frame}, tcp.stream eq {stream}" }
falsepositives:
  - "A node that was just installed and is not in use yet."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/security/"
fix:
  - advice: |
      Set a password on every node of the cluster (requirepass and masterauth), or bind it to an address on a network
      that only trusted machines reach. Only then: CONFIG SET protected-mode no
tests:
  - name: from another machine
    given:
      traffic_login: [{ client: 10.0.0.9, node: "10.0.0.1:7001", outcome: protected, count: 2, first_frame: 4, stream: 0 }]
    expect: [{ client: 10.0.0.9, node: "10.0.0.1:7001", connections: 2 }]
  - name: other refusals
    given:
      traffic_login:
        - { client: 10.0.0.9, node: "10.0.0.1:7001", outcome: no_password, count: 2, first_frame: 4, stream: 0 }
        - { client: 10.0.0.9, node: "10.0.0.1:7001", outcome: too_many_clients, count: 2, first_frame: 4, stream: 0 }
    expect: []
