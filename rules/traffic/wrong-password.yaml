title: A client keeps trying a wrong password
severity: error
applies: ">=3.0"
key: [client, node]
subjects: { node: node, client: about }
sql: |
  SELECT l.client AS client, l.node AS node, l.count AS connections, CAST(l.seconds AS INTEGER) AS seconds,
    l.first_frame AS first_frame, l.first_at AS first_at, l.stream AS stream,
    CASE WHEN b.node IS NOT NULL AND e.client IS NOT NULL THEN ' or user, though other nodes of the cluster accept both'
      WHEN (SELECT MIN(h.client <> l.client) FROM traffic_habit AS h WHERE h.habit = 'names_user' AND h.node = l.node)
      THEN ', or just without the user name that other clients send' ELSE '' END AS difference
  FROM traffic_login AS l
  LEFT JOIN (SELECT DISTINCT n.node AS node FROM bus_node AS n) AS b ON b.node = l.node
  LEFT JOIN (
    SELECT DISTINCT f.client_host AS client FROM flow AS f JOIN bus_node AS o ON o.node = f.server
    WHERE f.kind = 'resp' AND f.sent_password = 1 AND f.replies > f.errors + 1
      AND NOT EXISTS (SELECT 1 FROM traffic_login AS w WHERE w.client = f.client_host AND w.node = f.server AND w.outcome = 'wrong_password')
  ) AS e ON e.client = l.client
  WHERE l.is_replica = 0 AND l.outcome = 'wrong_password' AND l.count >= 3
message: "{client} logs in to {node:node} with a wrong password{difference}: {connections:plural(connection)}, first in frame {first_frame}"
impact: "its commands fail with NOAUTH; if this client is unknown, somebody is guessing"
explain: |
  AUTH or HELLO with AUTH was answered -WRONGPASS (-ERR invalid password up to 5.0) on several connections. Usually a password
  was changed and this client was not told; a client that tries many passwords in a short time may be an attacker, and then
  ACL LOG of the node names it, too.
explains:
  - traffic/connection-churn
  - traffic/noauth
evidence:
  - { source: "{client} to {node:node}, {first_at}", text: "AUTH refused on the connection that starts in frame {first_frame}, tcp.stream eq {stream}" }
  - { source: "{client} to {node:node}", text: "{connections:plural(connection)} in {seconds:duration}" }
falsepositives:
  - "One typo by hand."
  - "A replica with a wrong masterauth."
references:
  - "https://redis.io/docs/latest/commands/auth/"
fix:
  - advice: |
      Each node has its own users and passwords. If other nodes accept this one, compare ACL LIST there and here, and set the user here as it is there. Otherwise give the client on {client} the right password. If the client is unknown, close the port to it and
      look at:
        redis-cli -u redis://{node} ACL LOG
tests:
  - name: the user is missing on one node, and the others let it in
    given:
      traffic_login: [{ client: 10.0.0.9, node: "10.0.0.2:7001", is_replica: 0, outcome: wrong_password, count: 9, seconds: 8.0, first_frame: 5, first_at: "2026-12-17T17:40:12.000000Z", stream: 1 }]
      bus_node: [{ node: "10.0.0.1:7001" }, { node: "10.0.0.2:7001" }]
      flow: [{ stream: 2, client_host: 10.0.0.9, server: "10.0.0.1:7001", kind: resp, sent_password: 1, replies: 50, errors: 0 }]
    expect: [{ client: 10.0.0.9, difference: " or user, though other nodes of the cluster accept both" }]
  - name: four attempts
    given:
      traffic_login: [{ client: 10.0.0.9, node: "10.0.0.1:7001", is_replica: 0, outcome: wrong_password, count: 3, seconds: 1.5, first_frame: 4, stream: 0 }]
    expect: [{ client: 10.0.0.9, node: "10.0.0.1:7001", connections: 3, seconds: 1 }]
  - name: a typo, a replica, no password at all
    given:
      traffic_login:
        - { client: 10.0.0.9, node: "10.0.0.1:7001", is_replica: 0, outcome: wrong_password, count: 2, first_frame: 4, stream: 0 }
        - { client: 10.0.0.8, node: "10.0.0.1:7001", is_replica: 1, outcome: wrong_password, count: 9, first_frame: 4, stream: 0 }
        - { client: 10.0.0.7, node: "10.0.0.1:7001", is_replica: 0, outcome: no_password, count: 9, first_frame: 4, stream: 0 }
    expect: []
