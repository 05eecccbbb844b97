title: A node accepts no more connections
severity: critical
applies: ">=3.0"
key: [node]
subjects: [node]
sql: |
  SELECT n.node AS node, n.port AS port, l.connected AS connected, COALESCE(l.limit_clients, CAST(c.value AS INTEGER)) AS limit_clients,
    n.detail AS detail,
    CASE WHEN n.state = 'max_clients' THEN 'refuses new connections, including this scan'
      WHEN COALESCE(r.difference, 0) = 0 THEN 'has refused clients'
      ELSE 'refuses clients now (' || CAST(r.difference AS INTEGER) || ' during this scan)' END AS how,
    COALESCE('; ' || h.connections || ' of ' || h.total || ' connections belong to ' || COALESCE(h.program || ' on ', '') || h.client_host,
      '; ' || k.connections || ' of ' || MAX(k.connections, l.connected) || ' connections belong to ' || k.host, '') AS holder,
    -- Where nobody is let in, the limit can be told from the connections that there are.
    CASE WHEN e.node IS NOT NULL THEN ', which it lowered at startup because its open file limit (ulimit -n) is too low,'
      WHEN (SELECT MAX(CAST(o.value AS INTEGER)) FROM config AS o WHERE o.node <> n.node AND o.name = 'maxclients')
      > 4 * COALESCE(l.limit_clients, CAST(c.value AS INTEGER), h.total)
      THEN ', which is much lower here than on other nodes,' ELSE '' END AS difference
  FROM node AS n
  LEFT JOIN client_load AS l ON l.node = n.node
  LEFT JOIN config AS c ON c.node = n.node AND c.origin = 'live' AND c.name = 'maxclients'
  LEFT JOIN rate AS r ON r.node = n.node AND r.name = 'rejected_connections'
  LEFT JOIN log_event AS e ON e.node = n.node AND e.kind = 'file-limit' AND e.since_start IS NOT 0
  LEFT JOIN connection_holder AS h ON h.node = n.node
  LEFT JOIN (SELECT i.node AS node, i.host AS host, COUNT(*) AS connections FROM client AS i GROUP BY 1, 2) AS k
    ON k.node = n.node AND k.connections * 2 > l.connected
  LEFT JOIN activity AS a ON a.node = n.node
  -- Protected mode turns clients away, too, and counts them in the same place.
  WHERE n.state = 'max_clients'
    OR r.difference > 0 AND COALESCE(l.connected * 10 >= COALESCE(l.limit_clients, CAST(c.value AS INTEGER)) * 9, 1)
    -- A few places came free, and this scan got one. Bus links count, too.
    OR a.rejected_connections > 0 AND (l.connected + COALESCE(l.bus_connections, 0)) * 100 >= l.limit_clients * 95
message: "{node:node} has reached maxclients{difference} and {how}{holder}"
impact: "existing connections work, new ones are locked out: clients, replicas, operators and tools"
explain: |
  maxclients limits connections of clients and, from 6.0 on, of the cluster bus together. Above it a new connection gets "ERR max number of
  clients + cluster connections reached" and is closed. The node is healthy and keeps its place in the cluster, so no failover
  helps; other tools call it unreachable, or its slots uncovered.
  By hand: connected_clients, cluster_connections and rejected_connections in INFO, over a connection that is open already.
explains:
  - traffic/too-many-clients
  - clients/idle-connection-leak
  - clients/connection-churn
  - topology/orphaned-master
  - topology/no-replica-can-take-over
evidence:
  - { source: "connect to {node:node}", text: "{detail}" }
  - { node: node, info: rejected_connections }
  - { node: node, info: connected_clients }
  - { node: node, info: cluster_connections }
  - { node: node, config: maxclients }
falsepositives:
  - "Connections refused in the past (rejected_connections counts from startup)."
  - "A lower open file limit (see clients/fd-limit-too-low) has the same effect for other reasons."
references:
  - "redis/redis#7401"
  - "redis/redis#7444"
fix:
  - advice: |
      See who holds the connections. On its machine that works even while the server refuses new ones:
        ss -Htnp state established "sport = :{port}" | tr -s ' ' | cut -d' ' -f4 | sed 's/:[0-9]*$//' | sort | uniq -c | sort -rn | head
      A host or program with most of them leaks connections, or has too large a pool: restart and fix it. From a
      working connection, close idle ones and list the client names:
        redis-cli -u redis://{node} CONFIG SET timeout 300
        redis-cli -u redis://{node} CLIENT LIST
      If the limit is lower than on other nodes, or all of them are needed, raise it: CONFIG SET maxclients 20000, then CONFIG REWRITE. If the server refuses
      that, its open file limit is too low (ulimit -n): set LimitNOFILE in its unit and restart it.
tests:
  - name: protected mode turns somebody away, and there is room
    given:
      node: [{ node: "h:9001", state: answered }]
      client_load: [{ node: "h:9001", connected: 2, limit_clients: 10000 }]
      rate: [{ node: "h:9001", name: rejected_connections, difference: 3 }]
    expect: []
  - name: a program that leaks connections
    given:
      node: [{ node: "h:1", port: 1, state: max_clients }]
      connection_holder: [{ node: "h:1", client_host: 10.0.0.9, program: python3, connections: 196, total: 200 }]
    expect: [{ node: "h:1", holder: "; 196 of 200 connections belong to python3 on 10.0.0.9" }]
  - name: the scan itself was refused
    given: { node: [{ node: "h:9001", state: max_clients, detail: "ERR max number of clients + cluster connections reached" }] }
    expect: [{ node: "h:9001", how: "refuses new connections, including this scan" }]
  - name: the scan got the last place
    given:
      node: [{ node: "h:9001", state: answered }]
      client_load: [{ node: "h:9001", connected: 10000, limit_clients: 10000 }]
      rate: [{ node: "h:9001", name: rejected_connections, difference: 3.0, per_second: 90.0, window_ms: 30 }]
    expect: [{ node: "h:9001", limit_clients: 10000 }]
  - name: refused in the past, or dead
    given:
      node: [{ node: "h:9001", state: answered }, { node: "h:9002", state: refused }]
      activity: [{ node: "h:9001", rejected_connections: 500 }]
      rate: [{ node: "h:9001", name: rejected_connections, difference: 0.0, per_second: 0.0, window_ms: 30 }]
    expect: []
