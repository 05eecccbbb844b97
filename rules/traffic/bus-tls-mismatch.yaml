title: A node speaks TLS to a plain-text bus port
severity: error
applies: ">=3.0"
key: [client, server]
subjects: { server: about, client: about }
sql: |
  SELECT s.client AS client, COALESCE(s.node, s.server) AS server, s.server AS port, s.count AS count, s.first_frame AS first_frame, s.stream AS stream
  FROM traffic_stranger AS s
  WHERE s.bus = 1 AND s.kind = 'tls' AND s.count >= 3
    -- Its own messages can't be read, but the others gossip about it.
    AND (EXISTS (SELECT 1 FROM bus_node AS b WHERE b.host = s.client) OR EXISTS (SELECT 1 FROM bus_gossip AS g WHERE g.subject LIKE s.client || ':%'))
message: "a node on {client} speaks TLS to the bus port {port}, which uses plain text: {count:plural(connection)}, first in frame {first_frame}"
impact: "the two can't communicate and consider each other failed"
explain: |
  tls-cluster decides whether a node speaks TLS on the bus, for its own connections and for its bus port together. It must be the same on
  all nodes; while it is changed from one to the other node by node, the two halves are separated.
explains:
  - traffic/pfail
  - traffic/lonely-suspicion
  - traffic/bus-port-refused
  - traffic/half-open-link
  - traffic/node-failed
  - traffic/tls-to-plain
  - traffic/bus-stranger
evidence:
  - { source: "{client} to {port}", text: "TLS on a port of the bus in plain text: frame {first_frame}, tcp.stream eq {stream}" }
falsepositives:
  - "All nodes use TLS: then the bus can't be read, and this can't be detected."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/security/encryption/"
fix:
  - advice: |
      Set tls-cluster to the same value on all nodes.
tests:
  - name: one node with TLS
    given:
      traffic_stranger: [{ client: 10.0.0.2, server: "10.0.0.1:17001", node: "10.0.0.1:7001", kind: tls, bus: 1, count: 3, first_frame: 5, stream: 1 }]
      bus_node: [{ node: "10.0.0.2:7001", host: 10.0.0.2 }]
    expect: [{ client: 10.0.0.2, server: "10.0.0.1:7001", count: 3 }]
  - name: a scanner with TLS, a node's text, a client port
    given:
      traffic_stranger:
        - { client: 10.0.0.9, server: "10.0.0.1:17001", node: "10.0.0.1:7001", kind: tls, bus: 1, count: 3, first_frame: 5, stream: 1 }
        - { client: 10.0.0.2, server: "10.0.0.1:17001", node: "10.0.0.1:7001", kind: text, bus: 1, count: 3, first_frame: 5, stream: 1 }
        - { client: 10.0.0.2, server: "10.0.0.1:7001", kind: tls, bus: 0, count: 3, first_frame: 5, stream: 1 }
      bus_node: [{ node: "10.0.0.2:7001", host: 10.0.0.2 }]
    expect: []
  - name: somebody on the machine of a node tries TLS twice; a node would go on
    given:
      traffic_stranger: [{ client: 10.0.0.2, server: "10.0.0.1:17001", node: "10.0.0.1:7001", kind: tls, bus: 1, count: 2, first_frame: 5, stream: 1 }]
      bus_node: [{ node: "10.0.0.2:7001", host: 10.0.0.2 }]
    expect: []
