title: A node announces an address where it can't be reached
severity: error
applies: ">=3.0"
key: [node]
subjects: [node]
sql: |
  WITH member AS (
    -- The port is behind the last colon; the bus port tells where the node really listens, unless it was chosen freely.
    SELECT b.node AS node, b.host AS host, b.announced_ip AS announced_ip, b.last_frame AS last_frame, b.bus_port - 10000 AS usual,
      CAST(SUBSTR(b.node, LENGTH(RTRIM(b.node, '0123456789')) + 1) AS INTEGER) AS port
    FROM bus_node AS b
  ),
  answering AS (SELECT DISTINCT f.server AS address FROM flow AS f WHERE f.kind <> 'bus' AND f.server_bytes > 0)
  SELECT m.node AS node, m.host AS host, c.server AS announced, MIN(c.client) AS client, SUM(c.count) AS count, MIN(c.first_frame) AS first_frame,
    m.last_frame AS frame,
    -- Which port it has there is a guess until it was seen to answer.
    COALESCE((
      SELECT a.address FROM answering AS a
      WHERE a.address = m.host || ':' || CASE WHEN m.announced_ip IS NULL OR m.announced_ip = m.host THEN m.usual ELSE m.port END
    ), m.host) AS real
  FROM member AS m
  -- Its client port or its bus port there; another server of that machine may well be down.
  JOIN connect_failure AS c ON (c.server = m.node OR c.node = m.node) AND c.syns >= 3
  WHERE m.announced_ip <> m.host AND c.server_host = m.announced_ip
    OR c.server = m.node AND c.outcome = 'refused' AND m.last_frame > c.first_frame AND m.usual > 0 AND m.usual <> m.port
      -- A node that was away for a while is refused, too.
      AND NOT EXISTS (SELECT 1 FROM flow AS f WHERE f.server = m.node AND f.kind <> 'bus' AND f.last_frame > c.first_frame)
  GROUP BY m.node
message: "{node:node} announces {announced}, where {client} can't connect; the node itself is at {real}: {count:plural(attempt)}, first in frame {first_frame}"
impact: "nodes and clients that learn the address can't reach the node"
explain: |
  cluster-announce-ip, cluster-announce-port and cluster-announce-bus-port replace the address that others see. Behind NAT or in containers it must be the
  external address; a value that was copied from another machine, from an old network or from before a port was remapped sends everybody to the
  wrong place. Its own messages still come from the true address, which is why it is known at all.
explains:
  - traffic/moved-to-unreachable
  - traffic/connect-refused
  - traffic/connect-unanswered
  - traffic/bus-port-refused
  - traffic/bus-port-blocked
  - traffic/pfail
  - traffic/host-unreachable
evidence:
  - { source: "{node:node}", text: "announces {announced} and speaks from {host}: frame {frame}" }
  - { source: "{client} to {announced}", text: "connecting fails: first in frame {first_frame}" }
falsepositives:
  - "NAT on purpose: then nobody fails to connect."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/config/"
fix:
  - advice: |
      On that node (reach it at {real}); it takes effect at once, and only what is wrong has to be changed:
        CONFIG SET cluster-announce-ip {host}
        CONFIG SET cluster-announce-port 0    (0 announces the port on which it listens)
        CONFIG REWRITE
tests:
  - name: a wrong address
    given:
      bus_node: [{ node: "10.9.9.9:7001", announced_ip: 10.9.9.9, host: 10.0.0.1, last_frame: 50 }]
      connect_failure: [{ client: 10.0.0.2, server: "10.9.9.9:17001", node: "10.9.9.9:7001", server_host: 10.9.9.9, count: 3, syns: 3, first_frame: 9 }]
    expect: [{ node: "10.9.9.9:7001", announced: "10.9.9.9:17001", real: 10.0.0.1, client: 10.0.0.2, count: 3 }]
  - name: a wrong port, and a bus port that says nothing of the true one
    given:
      bus_node: [{ node: "10.0.0.1:7009", bus_port: 12001, host: 10.0.0.1, last_frame: 50 }]
      connect_failure: [{ client: 10.0.0.2, server: "10.0.0.1:7009", server_host: 10.0.0.1, outcome: refused, count: 9, syns: 9, first_frame: 9 }]
      flow:
        - { server: "10.0.0.1:2001", kind: resp, server_bytes: 0 }
        - { server: "10.0.0.1:7002", kind: resp, server_bytes: 9 }
    expect: [{ node: "10.0.0.1:7009", real: 10.0.0.1 }]
  - name: a wrong address, and the node answers at the true one
    given:
      bus_node: [{ node: "10.9.9.9:7001", announced_ip: 10.9.9.9, host: 10.0.0.1, last_frame: 50 }]
      connect_failure: [{ client: 10.0.0.2, server: "10.9.9.9:17001", node: "10.9.9.9:7001", server_host: 10.9.9.9, count: 3, syns: 3, first_frame: 9 }]
      flow: [{ server: "10.0.0.1:7001", kind: resp, server_bytes: 9 }]
    expect: [{ real: "10.0.0.1:7001" }]
  - name: NAT that works, the true address, few failures
    given:
      bus_node:
        - { node: "10.9.9.9:7001", announced_ip: 10.9.9.9, host: 10.0.0.1, last_frame: 50 }
        - { node: "10.0.0.2:7001", announced_ip: 10.0.0.2, host: 10.0.0.2, last_frame: 50 }
        - { node: "10.9.9.8:7001", announced_ip: 10.9.9.8, host: 10.0.0.3, last_frame: 50 }
      connect_failure:
        - { client: 10.0.0.1, server: "10.0.0.2:17001", node: "10.0.0.2:7001", server_host: 10.0.0.2, count: 9, syns: 9, first_frame: 9 }
        - { client: 10.0.0.1, server: "10.9.9.8:17001", node: "10.9.9.8:7001", server_host: 10.9.9.8, count: 2, syns: 2, first_frame: 9 }
    expect: []
  - name: its client port there
    given:
      bus_node: [{ node: "10.9.9.9:7001", announced_ip: 10.9.9.9, host: 10.0.0.1, last_frame: 50 }]
      connect_failure: [{ client: 10.0.0.2, server: "10.9.9.9:7001", server_host: 10.9.9.9, count: 1, syns: 4, first_frame: 9 }]
    expect: [{ node: "10.9.9.9:7001", count: 1 }]
  - name: another server of the machine is down
    given:
      bus_node: [{ node: "10.9.9.9:7001", announced_ip: 10.9.9.9, host: 10.0.0.1, last_frame: 50 }]
      connect_failure: [{ client: 10.0.0.2, server: "10.9.9.9:7002", server_host: 10.9.9.9, count: 9, syns: 9, first_frame: 9 }]
    expect: []
  - name: the bus port of the node at the host that it speaks from
    given:
      bus_node: [{ node: "10.9.9.9:7001", announced_ip: 10.9.9.9, host: 10.0.0.1, last_frame: 50 }]
      connect_failure: [{ client: 10.0.0.2, server: "10.0.0.1:17001", node: "10.9.9.9:7001", server_host: 10.0.0.1, count: 9, syns: 9, first_frame: 9 }]
    expect: []
  - name: a port where nobody listens, while the node speaks
    given:
      bus_node: [{ node: "10.0.0.1:16312", bus_port: 26302, host: 10.0.0.1, last_frame: 50 }]
      connect_failure: [{ client: 10.0.0.2, server: "10.0.0.1:16312", server_host: 10.0.0.1, outcome: refused, count: 9, syns: 9, first_frame: 9 }]
      flow: [{ server: "10.0.0.1:16302", kind: resp, server_bytes: 9 }]
    expect: [{ node: "10.0.0.1:16312", announced: "10.0.0.1:16312", real: "10.0.0.1:16302", count: 9 }]
  - name: the usual port of a node that was restarted, one that is back, one that is gone, no answer
    given:
      bus_node:
        - { node: "10.0.0.1:7001", bus_port: 17001, host: 10.0.0.1, last_frame: 50 }
        - { node: "10.0.0.2:7001", bus_port: 17002, host: 10.0.0.2, last_frame: 50 }
        - { node: "10.0.0.3:7001", bus_port: 17002, host: 10.0.0.3, last_frame: 8 }
        - { node: "10.0.0.4:7001", bus_port: 17002, host: 10.0.0.4, last_frame: 50 }
      connect_failure:
        - { client: 10.0.0.9, server: "10.0.0.1:7001", server_host: 10.0.0.1, outcome: refused, count: 9, syns: 9, first_frame: 9 }
        - { client: 10.0.0.9, server: "10.0.0.2:7001", server_host: 10.0.0.2, outcome: refused, count: 9, syns: 9, first_frame: 9 }
        - { client: 10.0.0.9, server: "10.0.0.3:7001", server_host: 10.0.0.3, outcome: refused, count: 9, syns: 9, first_frame: 9 }
        - { client: 10.0.0.9, server: "10.0.0.4:7001", server_host: 10.0.0.4, outcome: unanswered, count: 9, syns: 9, first_frame: 9 }
      flow: [{ server: "10.0.0.2:7001", kind: resp, last_frame: 40 }]
    expect: []
