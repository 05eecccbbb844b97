title: A node rejects clients because it has too many
severity: critical
applies: ">=3.0"
key: [node]
subjects: [node]
sql: |
  SELECT l.node AS node, SUM(l.count) AS connections, COUNT(DISTINCT l.client) AS hosts, MIN(l.first_frame) AS first_frame
  FROM traffic_login AS l
  WHERE l.outcome = 'too_many_clients'
  GROUP BY l.node
message: "{node:node} rejected {connections:plural(connection)}: it has reached maxclients, first in frame {first_frame}"
impact: "new clients, replicas and operators can't connect; existing connections are unaffected"
explain: |
  The server accepts, says "ERR max number of clients reached" and closes. maxclients counts clients, replicas and, since
  6.2.2 together with them, the connections of the cluster bus. Usually a client leaks connections or has a pool per thread.
explains:
  - traffic/masterdown
  - traffic/connection-churn
evidence:
  - { source: "{node:node}", text: "{connections:plural(connection)} of {hosts:plural(host)} refused, first in frame {first_frame}" }
falsepositives:
  - "Protected mode also closes connections, with a different error."
references:
  - "https://redis.io/docs/latest/develop/reference/clients/"
fix:
  - advice: |
      See who holds the connections, and raise the limit if they are legitimate; the open file limit must allow it:
        redis-cli -u redis://{node} CLIENT LIST
        redis-cli -u redis://{node} CONFIG SET maxclients 20000
tests:
  - name: two hosts are turned away
    given:
      traffic_login:
        - { client: 10.0.0.9, node: "10.0.0.1:7001", outcome: too_many_clients, count: 2, first_frame: 8, stream: 0 }
        - { client: 10.0.0.8, node: "10.0.0.1:7001", outcome: too_many_clients, count: 1, first_frame: 4, stream: 0 }
    expect: [{ node: "10.0.0.1:7001", connections: 3, hosts: 2, first_frame: 4 }]
  - name: protected mode
    given:
      traffic_login: [{ client: 10.0.0.9, node: "10.0.0.1:7001", outcome: protected, count: 2, first_frame: 4, stream: 0 }]
    expect: []
