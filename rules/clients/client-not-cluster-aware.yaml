title: A client keeps sending requests to the wrong node
severity: error
basis: inferred_cause
rests_on: the rate of MOVED errors and of requests for the slot map
applies: ">=6.2"
for: cluster
key: [node]
subjects: [node]
confirm: 2s
optional: [open_slot]
sql: |
  SELECT e.node AS node, e.total AS count, CAST(e.per_second AS INTEGER) AS per_second,
    IIF(n.role = 'replica', 'replica', 'master') AS how, IIF(e.trend = 'unmeasured', 'average', '') AS period,
    -- The server does not count redirected requests in total_commands_processed.
    IIF(e.trend = 'unmeasured' OR e.increase * 20 <= c.increase, 'warning', NULL) AS severity
  FROM counter AS e
  LEFT JOIN node AS n ON n.node = e.node
  LEFT JOIN counter AS c ON c.node = e.node AND c.name = 'total_commands_processed'
  WHERE e.name = 'errorstat_MOVED' AND e.per_second > 5
    -- Both ends of a slot migration also redirect clients that work correctly.
    AND NOT EXISTS (SELECT 1 FROM open_slot AS o WHERE o.direction = 'migrating' AND e.node IN (o.node, o.peer))
message: >-
  {node:node} redirects {per_second:plural(request)} per second{period} with MOVED, probably because clients {how}
impact: Each redirected request needs an extra round trip, or fails if the client does not handle MOVED.
words:
  period: { average: " on average since startup" }
  how: { replica: "use this replica without READONLY or treat it as a master", master: ignore the slot map }
  why:
    discards_map: ". The client fetches the slot map, but probably ignores the map or calculates slots incorrectly"
explain: |
  A cluster client caches the slot map and sends each request directly to the right node. MOVED means that the map is
  stale, and the client fetches it again. A few redirects are therefore normal after a reshard or failover. A steady
  stream of redirects indicates a client without cluster support, one that follows redirections without updating its
  map, or one that can't fetch the map (a proxy, a user without CLUSTER SLOTS). A load balancer in front of the cluster,
  or a client that computes slots differently, has the same effect. To check manually, watch errorstat_MOVED in INFO
  errorstats, and identify the client with CLIENT LIST.
symptom_of: [routing]
explains: [clients/slot-map-storm]
evidence:
  - { node: node, info: errorstat_MOVED }
  - { node: node, info: total_commands_processed }
falsepositives:
  - "Redirects in the first seconds after resharding or a failover. rcdoctor checks twice to rule this out."
references:
  - "StackExchange/StackExchange.Redis#248"
  - "redis/go-redis#917"
  - "https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/"
fix:
  - advice:
      - text: Identify the redirected clients by address, name and last command.
        run: CLIENT LIST TYPE normal
      - text: Enable replica reads in the client library, or make the client use masters only.
        if: how = replica
      - text: Use the cluster class of the client library, such as RedisCluster or JedisCluster. The client's ACL user
          needs the permissions +cluster|slots, +cluster|shards and +cluster|nodes.
cases:
  never_asks:
    basis: inferred_cause
    rests_on: the absence of requests for the slot map in the capture
    key: [client]
    subjects: { node: about, client: about }
    parameters:
      minimum:
        default: 20
        unit: redirections
        meaning: minimum number of redirects; a few are normal when a client starts or after a failover
    sql: |
      SELECT r.client AS client, MIN(r.node) AS node, SUM(r.count) AS count, COUNT(DISTINCT r.node) AS nodes,
        MIN(r.first_frame) AS first_frame, MIN(r.stream) AS stream,
        -- Brief redirects may come from a cluster client that gets its slot map from a node outside the capture.
        IIF((julianday(MAX(r.last_at)) - julianday(MIN(r.first_at))) * 86400 < 2, 'warning', NULL) AS severity
      FROM redirect AS r
      WHERE r.kind = 'moved'
      GROUP BY r.client
      HAVING (SUM(r.count) >= :minimum
        -- A client without cluster support may give up after its first MOVED error.
        -- Report such a client too, if it sent only one request and then disconnected.
        OR 1 = (SELECT SUM(c.calls) FROM traffic_command AS c WHERE c.client = r.client
            AND c.command NOT IN ('AUTH', 'HELLO', 'PING', 'QUIT', 'CLIENT', 'CLIENT SETINFO', 'COMMAND DOCS'))
          AND NOT EXISTS (SELECT 1 FROM flow AS f WHERE f.client_host = r.client AND f.closed_by IS NULL))
        AND NOT EXISTS (SELECT 1 FROM traffic_peer AS p WHERE p.client = r.client AND p.map_reads > 0)
        -- Skip clients whose traffic was captured incompletely, because the missing packets may contain a request for
        -- the slot map.
        AND NOT EXISTS (SELECT 1 FROM flow AS f WHERE f.client_host = r.client AND (f.holes > 0 OR f.one_sided = 1))
    message: "Client {client} received MOVED {count:plural(time)}, but did not request the slot map in the captured
      traffic"
    evidence:
      - source: "{client} to {node:node}"
        text: "MOVED {count:plural(time)}: first in frame {first_frame}, tcp.stream eq {stream}"
    fix:
      - advice:
          - text: Check that the application uses the cluster class of its library, such as RedisCluster. Its ACL user
              needs the permissions +cluster|slots, +cluster|shards and +cluster|nodes.
  capture:
    severity: warning
    basis: observation
    key: [client, node]
    subjects: { node: about, client: about }
    topics: ["{client}"]
    parameters:
      minimum:
        default: 20
        unit: redirections
        meaning: minimum number of redirects; a few are normal when a client starts or after a failover
    sql: |
      SELECT r.client AS client, r.node AS node, r.moved AS count, p.commands AS commands,
        r.moved * 100 / MAX(p.commands, 1) AS percent, r.first_frame AS first_frame, r.stream AS stream,
        IIF((SELECT TOTAL(o.map_reads) FROM traffic_peer AS o WHERE o.client = r.client) * 2 >= r.moved,
          'discards_map', '') AS why
      FROM (
        SELECT client, node, SUM(count) AS moved, MIN(first_frame) AS first_frame, MIN(stream) AS stream
        FROM redirect WHERE kind = 'moved' GROUP BY client, node
      ) AS r
      JOIN traffic_peer AS p ON p.client = r.client AND p.node = r.node
      WHERE r.moved >= :minimum AND r.moved * 10 > p.commands
        -- Estimate the number of requests that the capture missed, at about 20 bytes per request.
        + (SELECT TOTAL(f.hole_bytes) / 20 FROM flow AS f
          WHERE f.client_host = r.client AND f.server = r.node AND f.desyncs > 0)
    message: >-
      {percent}% of the requests from {client} to {node:node} are for slots of other nodes
      ({count:plural(MOVED redirect)}){why}
    evidence:
      - source: "{client} to {node:node}"
        text: >-
          {count} of {commands:plural(request)} returned MOVED: first in frame {first_frame}, tcp.stream eq {stream}
    fix:
      - advice:
          - text: Check that the client library caches the slot map and honours hash tags, and that no load balancer is
              between the client and the nodes.
