title: A node sends redirects with an empty host
severity: warning
basis: observation
fix_kind: choice
applies: ">=7.0"
for: cluster
key: [node]
subjects: [node]
topics: [cluster-preferred-endpoint-type]
sql: |
  SELECT c.node AS node, c.value AS value
  FROM config AS c
  WHERE c.origin = 'live' AND c.name = 'cluster-preferred-endpoint-type' AND c.value = 'unknown-endpoint'
message: '{node:node} sends redirects with an empty host, because cluster-preferred-endpoint-type is set to
  "unknown-endpoint"'
impact: "Clients that do not support this redirect format try to connect to an empty host."
explain: |
  With unknown-endpoint a redirection reads "MOVED 3300 :6379", and CLUSTER SLOTS has no address: the client must use
  the address that it used to reach this node. This works only with one load balancer in front of each port. Many client
  libraries added support late.
  In a capture, a client receives such redirections but does not connect to another node.
  To check manually: request a key that another node owns and read the reply.
breaks: [routing, saved_settings]
evidence:
  - { node: node, config: cluster-preferred-endpoint-type }
falsepositives:
  - "The nodes are behind a proxy, and all clients support an empty host. Mute this finding."
references:
  - "redis/redis#12273"
  - "phpredis/phpredis#2646"
  - "redis/ioredis#1025"
  - "https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/"
fix:
  - title: "make {node} include IP addresses in redirects"
    risk: disruptive
    on: node
    run: [CONFIG, SET, cluster-preferred-endpoint-type, ip]
    undo: [CONFIG, SET, cluster-preferred-endpoint-type, unknown-endpoint]
    check: { gone_within: 5s }
  - { title: "persist the change on {node}", risk: safe, on: node, run: [CONFIG, REWRITE] }
cases:
  capture:
    basis: observation
    sql: |
      WITH sent AS (
        SELECT r.node AS node, r.client AS client, r.count AS count, r.first_frame AS first_frame,
          r.target_port AS port, 0 AS is_map
        FROM redirect AS r WHERE r.target LIKE ':%'
        UNION ALL
        SELECT m.node, m.client, m.count, m.first_frame, m.target_port, 1
        FROM traffic_slot_map AS m WHERE m.target_host = '' AND m.target_port > 0
      )
      SELECT r.node AS node, r.client AS client, SUM(r.count) AS count, MIN(r.first_frame) AS first_frame,
        MIN(r.port) AS port
      FROM sent AS r
      -- Some client libraries can handle an empty host, so skip clients that keep working after they receive one.
      WHERE NOT EXISTS (
        SELECT 1 FROM flow AS f
        WHERE f.client_host = r.client AND f.last_frame > r.first_frame
          AND (f.server <> r.node AND f.kind IS NOT 'bus' AND f.kind IS NOT 'replication'
            OR r.is_map AND (f.served > 0 OR f.cut_packets > 0))
      )
      GROUP BY r.node, r.client
      -- A client that can't follow the redirect either repeats the request or closes the connection.
      HAVING SUM(r.count) >= 3 OR (r.client, r.node) IN (
        SELECT g.client_host, g.server FROM flow AS g WHERE g.closed_by = 'client'
      )
    message: >-
      {node:node} redirected {client} to port {port} with an empty host ({count:plural(time)}, first in frame
      {first_frame})
    impact: "Clients that do not support this redirect format can't reach slots on other nodes."
    evidence:
      - { source: "{node:node} to {client}",
          text: "MOVED or a slot map with an empty host, port {port}: first in frame {first_frame}" }
    fix:
      - advice:
          - text: Make the node include IP addresses in its redirects.
            set: cluster-preferred-endpoint-type ip
          - text: If the cluster has only this node, also set cluster-announce-ip to the address that clients use.
