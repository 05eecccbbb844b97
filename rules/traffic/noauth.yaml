title: A client sends no password
severity: error
applies: ">=3.0"
key: [client, node]
subjects: { node: node, client: about }
sql: |
  SELECT l.client AS client, l.node AS node, l.count AS connections, l.first_frame AS first_frame, l.first_at AS first_at,
    l.stream AS stream,
    CASE WHEN EXISTS (SELECT 1 FROM flow AS p WHERE p.client_host = l.client AND p.server = l.node AND p.sent_password = 1
        AND p.replies > p.errors AND p.first_frame < l.first_frame AND p.closed_by IS NOT NULL) THEN ' after reconnecting, though it logged in before'
      WHEN b.node IS NOT NULL AND e.client IS NOT NULL THEN ', but this node requires one, unlike others in the cluster' ELSE '' END AS difference
  FROM traffic_login AS l
  LEFT JOIN (SELECT DISTINCT n.node AS node FROM bus_node AS n) AS b ON b.node = l.node
  LEFT JOIN (
    SELECT DISTINCT f.client_host AS client FROM flow AS f JOIN bus_node AS o ON o.node = f.server
    WHERE f.kind = 'resp' AND f.sent_password = 0 AND f.replies > f.errors
  ) AS e ON e.client = l.client
  WHERE l.is_replica = 0 AND l.outcome = 'no_password'
message: "{client} sends {node:node} commands without a password{difference}: {connections:plural(connection)}, first in frame {first_frame}"
impact: "every command on these connections fails with NOAUTH"
explain: |
  The node requires a password (requirepass, or an ACL user other than an open default), and on these connections none was sent, not
  even after the first refusal. Usually an application that was not given the password, or one instance with an older
  configuration. PING alone does not count, as health checks take the refusal as a sign of life.
explains:
  - traffic/connection-churn
evidence:
  - { source: "{client} to {node:node}, {first_at}", text: "a command answered -NOAUTH: frame {first_frame}, tcp.stream eq {stream}" }
falsepositives:
  - "A health check that only sends PING."
  - "A client whose first command comes before its AUTH on the same connection."
  - "A replica without masterauth: it sends REPLCONF and PSYNC."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/security/"
fix:
  - advice: |
      If it was set on this node only, set it on all (masterauth everywhere first, then requirepass). Then give the application on {client} the password; in a URL it is redis://:PASSWORD@HOST:PORT, in redis-cli REDISCLI_AUTH.
tests:
  - name: one node of a cluster requires a password, and the others take commands without one
    given:
      traffic_login: [{ client: 10.0.0.9, node: "10.0.0.2:7001", is_replica: 0, outcome: no_password, count: 1, first_frame: 5, first_at: "2026-12-17T17:40:12.000000Z", stream: 1 }]
      bus_node: [{ node: "10.0.0.1:7001" }, { node: "10.0.0.2:7001" }]
      flow: [{ stream: 2, client_host: 10.0.0.9, server: "10.0.0.1:7001", kind: resp, sent_password: 0, replies: 50, errors: 3 }]
    expect: [{ client: 10.0.0.9, difference: ", but this node requires one, unlike others in the cluster" }]
  - name: an application that was not told
    given:
      traffic_login: [{ client: 10.0.0.9, node: "10.0.0.1:7001", is_replica: 0, outcome: no_password, count: 5, first_frame: 4, stream: 0 }]
    expect: [{ client: 10.0.0.9, node: "10.0.0.1:7001", connections: 5 }]
  - name: a password after the first refusal, a replica, a wrong password
    given:
      traffic_login:
        - { client: 10.0.0.9, node: "10.0.0.1:7001", is_replica: 0, outcome: late, count: 5, first_frame: 4, stream: 0 }
        - { client: 10.0.0.8, node: "10.0.0.1:7001", is_replica: 1, outcome: no_password, count: 5, first_frame: 4, stream: 0 }
        - { client: 10.0.0.7, node: "10.0.0.1:7001", is_replica: 0, outcome: wrong_password, count: 5, first_frame: 4, stream: 0 }
    expect: []
