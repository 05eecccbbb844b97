title: A node redirects without naming a host, and the client does not follow
severity: warning
applies: ">=3.0"
key: [node]
subjects: [node]
sql: |
  SELECT r.node AS node, r.client AS client, SUM(r.count) AS count, MIN(r.first_frame) AS first_frame, MIN(r.target_port) AS port
  FROM redirect AS r
  WHERE r.target_host IS NULL AND r.count >= 3
    AND NOT EXISTS (
      SELECT 1 FROM flow AS f WHERE f.client_host = r.client AND f.server <> r.node AND f.last_frame > r.first_frame
    )
  GROUP BY r.node, r.client
message: "{node:node} redirects {client} to port {port} with no host: {count:plural(time)}, first in frame {first_frame}"
impact: "a client that does not support this form can't use the slots of other nodes"
explain: |
  Since 7.0 a node that does not know the preferred endpoint of another (cluster-preferred-endpoint-type unknown-endpoint, or
  hostname with none announced) leaves the host empty or says "?": the client should use the host that it is connected to.
  That is right behind one address for all nodes; older clients try to connect to an empty name. This client connected nowhere else.
explains:
  - traffic/moved-no-refresh
  - traffic/wrong-node
evidence:
  - { source: "{node:node} to {client}", text: "MOVED to an empty host, port {port}: first in frame {first_frame}" }
falsepositives:
  - "A client that connects to the same host at the other port."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/"
fix:
  - advice: |
      Announce a hostname on every node, or go back to addresses:
        redis-cli -u redis://{node} CONFIG SET cluster-preferred-endpoint-type ip
tests:
  - name: the client stays where it is
    given:
      redirect: [{ client: 10.0.0.9, node: "10.0.0.1:7001", kind: moved, slot: 5, target: ":7002", target_port: 7002, count: 3, first_frame: 5 }]
      flow:
        - { client_host: 10.0.0.9, server: "10.0.0.1:7001", last_frame: 90 }
        - { client_host: 10.0.0.9, server: "10.0.0.1:7002", last_frame: 4 }
        - { client_host: 10.0.0.8, server: "10.0.0.1:7002", last_frame: 90 }
    expect: [{ node: "10.0.0.1:7001", client: 10.0.0.9, count: 3, port: 7002 }]
  - name: a client that follows, a host that is named, few
    given:
      redirect:
        - { client: 10.0.0.9, node: "10.0.0.1:7001", kind: moved, slot: 5, target: ":7002", target_port: 7002, count: 3, first_frame: 5 }
        - { client: 10.0.0.8, node: "10.0.0.1:7001", kind: moved, slot: 5, target: "10.0.0.1:7002", target_host: 10.0.0.1, target_port: 7002, count: 3, first_frame: 5 }
        - { client: 10.0.0.7, node: "10.0.0.1:7001", kind: moved, slot: 5, target: ":7002", target_port: 7002, count: 2, first_frame: 5 }
      flow: [{ client_host: 10.0.0.9, server: "10.0.0.1:7002", last_frame: 90 }]
    expect: []
