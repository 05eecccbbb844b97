title: A node has reached maxclients and rejects new connections
severity: critical
basis: observation
client_effect: connections_fail
blocks: [promotion]
key: [node]
subjects: [node]
sql: |
  SELECT n.node AS node, n.port AS port, n.detail AS detail, l.connected AS connected,
    COALESCE(l.limit_clients, CAST(c.value AS INTEGER)) AS limit_clients, CAST(r.difference AS INTEGER) AS refused,
    IIF(n.state = 'max_clients', 'scan', 'now') AS how,
    COALESCE(h.client_host, k.host) AS client_host, h.program AS program,
    COALESCE(h.connections, k.connections) AS held, COALESCE(h.total, MAX(k.connections, l.connected)) AS total,
    CASE WHEN h.program IS NOT NULL THEN 'program' WHEN COALESCE(h.client_host, k.host) IS NOT NULL THEN 'host'
      ELSE '' END AS holder,
    CASE WHEN e.node IS NOT NULL THEN 'file_limit'
      -- If rcdoctor could not read maxclients, the number of open connections serves as an estimate.
      WHEN (SELECT MAX(CAST(o.value AS INTEGER)) FROM config AS o WHERE o.node <> n.node AND o.name = 'maxclients')
        > 4 * COALESCE(l.limit_clients, CAST(c.value AS INTEGER), h.total) THEN 'lower'
      ELSE '' END AS difference,
    MAX(10000, 2 * COALESCE(l.limit_clients, c.value, h.total, 10000)) AS wanted_clients,
    MAX(65535, 2 * COALESCE(l.limit_clients, c.value, h.total, 0) + 32) AS wanted_files
  FROM node AS n
  LEFT JOIN client_load AS l ON l.node = n.node
  LEFT JOIN config AS c ON c.node = n.node AND c.origin = 'live' AND c.name = 'maxclients'
  LEFT JOIN rate AS r ON r.node = n.node AND r.name = 'rejected_connections'
  LEFT JOIN log_event AS e ON e.node = n.node AND e.kind = 'file-limit' AND e.since_start IS NOT 0
  LEFT JOIN connection_holder AS h ON h.node = n.node
  LEFT JOIN (SELECT i.node AS node, i.host AS host, COUNT(*) AS connections FROM client AS i GROUP BY 1, 2) AS k
    ON k.node = n.node AND k.connections * 2 > l.connected
  -- Protected mode also rejects connections, so maxclients is the likely cause only if the node is near that limit.
  WHERE n.state = 'max_clients'
    OR r.difference > 0 AND COALESCE(
      (l.connected + COALESCE(l.bus_connections, 0)) * 10 >= COALESCE(l.limit_clients, CAST(c.value AS INTEGER)) * 9, 1)
message: "{node:node} has reached maxclients and {how}{difference}{holder}"
impact: "Existing connections still work, but new clients, replicas and admin tools can't connect."
words:
  how:
    scan: rejects new connections, including those from rcdoctor
    now: "rejected {refused} connections during this scan"
  difference:
    file_limit: ". The server lowered maxclients at startup because its open file limit (ulimit -n) is too low"
    lower: ". The limit is much lower than on other nodes"
  holder:
    host: ". Client {client_host} holds {held} of {total} connections"
    program: ". The process \"{program}\" on {client_host} holds {held} of {total} connections"
explain: |
  maxclients limits the total of client connections and, since 6.0, cluster bus links. Above the limit, a new connection
  gets "ERR max number of clients + cluster connections reached" and is closed. The node is healthy and remains in the
  cluster, so no failover occurs. Other tools report the node as unreachable or its slots as uncovered. To check
  manually, read connected_clients, cluster_connections and rejected_connections in INFO, over an existing connection.
breaks: [sessions]
explains: [topology/orphaned-master, topology/no-replica-can-take-over]
evidence:
  - { source: "connect to {node:address}", text: "{detail}" }
  - { node: node, info: rejected_connections }
  - { node: node, info: connected_clients }
  - { node: node, info: cluster_connections }
  - { node: node, config: maxclients }
falsepositives:
  - "Connections refused in the past (rejected_connections counts from startup)."
  - "A lower open file limit (see clients/fd-limit-too-low) has the same effect for other reasons."
  - "Protected mode also closes connections, with a different error."
references:
  - "redis/redis#7401"
  - "redis/redis#7444"
  - "https://redis.io/docs/latest/develop/reference/clients/"
fix:
  - advice:
      - text: Check the application on {client_host} for a connection leak or an oversized pool. Restarting the
          application frees its connections.
      - text: Count the connections of each client host. If one application holds most of the connections, restart and
          fix that application.
        if: not client_host
        shell: ss -Htn state established sport = :{port} | tr -s ' ' | cut -d' ' -f4 | sed 's/:[0-9]*$//' | sort | uniq
          -c | sort -rn | head
        read_only: true
      - text: If the connections are needed, raise maxclients, but not beyond the open file limit. You can run this
          command only when the node has a free connection.
        if: [not difference = file_limit, how = now]
        set: maxclients {wanted_clients}
      - text: If the connections are needed, raise maxclients, but not beyond the open file limit. You can run this
          command only when the node has a free connection.
        if: [not difference = file_limit, how = scan]
        set: maxclients {wanted_clients}
        optional: true
      - text: As root, raise the open file limit of the process, and then maxclients. Also set LimitNOFILE in the
          systemd unit for the next start.
        if: [difference = file_limit, not in container]
        shell: prlimit --pid {node.pid} --nofile={wanted_files}
      - run: CONFIG SET maxclients {wanted_clients}
      - text: Raise the nofile limit of the container, and recreate the container.
        if: [difference = file_limit, in container]
cases:
  nearly:
    title: A node is close to maxclients
    severity: warning
    basis: observation
    client_effect: none
    optional: [rate]
    sql: |
      SELECT l.node AS node, l.connected + COALESCE(l.bus_connections, 0) AS used, l.limit_clients AS limit_clients,
        MAX(10000, 2 * l.limit_clients) AS wanted_clients
      FROM client_load AS l
      WHERE (l.connected + COALESCE(l.bus_connections, 0)) * 100 >= l.limit_clients * 95
        AND l.node NOT IN (SELECT r.node FROM rate AS r WHERE r.name = 'rejected_connections' AND r.difference > 0)
    message: "{node:node} uses {used:number} of the {limit_clients:number} connections that maxclients allows"
    impact: At the limit, the node rejects new clients, replicas and admin tools.
    evidence: [{ node: node, info: connected_clients }, { node: node, info: rejected_connections }]
    fix:
      - advice:
          - text: Find out which clients hold the connections.
            rcdoctor: why maxclients {node}
          - text: If the connections are needed, raise maxclients. The open file limit must allow the new value.
            set: maxclients {wanted_clients}
    breaks: []
    explains: []
  capture:
    basis: observation
    sql: |
      SELECT l.node AS node, SUM(l.count) AS connections, COUNT(DISTINCT l.client) AS hosts,
        MIN(l.first_frame) AS first_frame, MAX(l.last_frame) AS last_frame, MIN(l.is_over) AS is_over
      FROM traffic_login AS l
      WHERE l.outcome = 'too_many_clients'
      GROUP BY l.node
    message: "{node:node} rejected {connections:plural(connection)} because it has reached maxclients"
    evidence:
      - source: "{node:node}"
        text: "{connections:plural(connection)} from {hosts:plural(host)} rejected, first in frame {first_frame}"
    fix:
      - advice:
          - text: Find out which clients hold the connections.
            rcdoctor: why maxclients {node}
          - text: >-
              If the connections are needed, set NEW_MAXCLIENTS to a higher limit and apply it. The open file limit must
              allow that value.
            set: maxclients {NEW_MAXCLIENTS}
    breaks: [redundancy, sessions]
    explains: []
