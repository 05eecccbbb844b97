title: Clients are redirected to "?" instead of a host name
severity: critical
basis: observation
fix_kind: repair
client_effect: wrong_address
blocks: [promotion]
applies: ">=7.0"
for: cluster
obstacles: [no_route]
key: [node]
subjects: [node]
topics: [cluster-preferred-endpoint-type, cluster-announce-hostname]
sql: |
  WITH hostname AS MATERIALIZED (
    SELECT h.node AS node, h.value AS name FROM config AS h
    WHERE h.origin = 'live' AND h.name = 'cluster-announce-hostname'
      AND h.node IN (SELECT n.node FROM node AS n WHERE n.known_nodes > 1)
  )
  SELECT t.node AS node, COUNT(*) AS nameless, MIN(h.node) AS other
  FROM config AS t
  CROSS JOIN hostname AS h ON h.node <> t.node AND h.name = ''
  WHERE t.origin = 'live' AND t.name = 'cluster-preferred-endpoint-type' AND t.value = 'hostname'
    -- If no node has a host name, no client can depend on host names.
    AND NOT EXISTS (SELECT 1 FROM hostname AS o WHERE o.name <> '')
  GROUP BY t.node
message: >-
  {node:node} redirects clients by host name, but {nameless:plural(node has|nodes have)} no host name set (for example
  {other:node})
impact: "Requests for keys on nodes without a host name get a MOVED redirect to \"?\" and fail."
explain: |
  cluster-preferred-endpoint-type hostname makes a node identify other nodes by their cluster-announce-hostname in
  redirections and in CLUSTER SLOTS. A node that has not announced a host name appears as "?". There are no other
  symptoms, because the nodes use IP addresses among themselves.
  To check manually: CLUSTER SLOTS on this node shows "?" for other nodes.
breaks: [saved_settings]
explains: [network/hostname-unresolvable]
evidence:
  - { node: node, config: cluster-preferred-endpoint-type }
  - { node: other, config: cluster-announce-hostname }
falsepositives:
  - "Host names are set on all nodes, or the endpoint type is ip."
  - "The node is being set up, and its host name is about to be configured."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/"
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/scaling/"
fix:
  - title: "make {node} redirect clients by IP address instead of host name"
    risk: safe
    on: node
    run: [CONFIG, SET, cluster-preferred-endpoint-type, ip]
    undo: [CONFIG, SET, cluster-preferred-endpoint-type, hostname]
    check: { gone_within: 5s }
  - { title: "persist the change on {node}", risk: safe, on: node, run: [CONFIG, REWRITE] }
  - advice:
      - text: Make the node give clients IP addresses. If clients need host names for TLS or routing, set
          cluster-announce-hostname on every node instead.
        set: cluster-preferred-endpoint-type ip
cases:
  nameless_node:
    severity: warning
    basis: observation
    client_effect: none
    sql: |
      WITH hostname AS MATERIALIZED (
        SELECT h.node AS node, h.value AS name FROM config AS h
        WHERE h.origin = 'live' AND h.name = 'cluster-announce-hostname'
          AND h.node IN (SELECT n.node FROM node AS n WHERE n.known_nodes > 1)
      )
      SELECT h.node AS node, COUNT(*) AS nodes, MIN(t.node) AS other,
        (SELECT MIN(o.name) FROM hostname AS o WHERE o.name <> '') AS example,
        -- MOVED names only masters.
        IIF(n.slots_owned > 0, 'critical', NULL) AS severity,
        IIF(n.slots_owned > 0, 'wrong_address', NULL) AS client_effect
      FROM config AS t
      CROSS JOIN hostname AS h ON h.node <> t.node AND h.name = ''
      JOIN node AS n ON n.node = h.node
      WHERE t.origin = 'live' AND t.name = 'cluster-preferred-endpoint-type' AND t.value = 'hostname'
        -- If other nodes have a host name, cluster-announce-hostname was probably forgotten on this node.
        AND example IS NOT NULL
      GROUP BY h.node
    message: '{node:node} announces no host name, so {nodes:plural(node gives|nodes give)} clients the invalid host "?"
      instead'
    impact: >-
      While {node:node} is a master, redirected requests for its keys fail. While it is a replica, clients can't read
      from it.
    evidence:
      - { node: node, config: cluster-announce-hostname }
      - { node: other, config: cluster-preferred-endpoint-type }
    fix:
      - advice:
          - text: Set NEW_HOSTNAME to the host name of {node}, and make the node announce it. For comparison, another
              node announces "{example}".
            set: cluster-announce-hostname {NEW_HOSTNAME}
  capture:
    basis: observation
    subjects: { node: node, client: about }
    sql: |
      WITH sent AS (
        SELECT r.node AS node, r.client AS client, r.count AS count, r.first_frame AS first_frame, r.target_port AS port
        FROM redirect AS r WHERE r.target LIKE '?:%'
        UNION ALL
        SELECT m.node, m.client, m.count, m.first_frame, m.target_port
        FROM traffic_slot_map AS m WHERE m.target_host = '?'
      )
      SELECT s.node AS node, s.client AS client, s.port AS port, SUM(s.count) AS count,
        MIN(s.first_frame) AS first_frame
      FROM sent AS s GROUP BY s.node
    message: >-
      {node:node} redirected {client} to "?:{port}" because the target node announces no host name
      ({count:plural(time)}, first in frame {first_frame})
    evidence:
      - { source: "{node:node} to {client}", text: "MOVED or a slot map with the host \"?\": frame {first_frame}" }
    fix:
      - advice:
          - text: Make the node give clients IP addresses. If clients need host names for TLS or routing, set
              cluster-announce-hostname on every node instead.
            set: cluster-preferred-endpoint-type ip
    breaks: [routing]
