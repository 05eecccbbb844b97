title: A client keeps using a server that Sentinel does not report as master
severity: error
basis: observation
client_effect: writes_fail
applies: ">=2.8"
key: [server]
subjects: { server: node, client: about }
sql: |
  SELECT c.server AS server, MIN(c.client) AS client, SUM(c.count) AS count, MIN(c.first_frame) AS first_frame,
    MIN(c.stream) AS stream, s.master AS master, MIN(s.name) AS name, MIN(s.sentinel) AS sentinel, 'down' AS state
  FROM connect_failure AS c
  -- An unreachable server may be the old master if it has the port of the new master, and a Sentinel keeps trying it.
  JOIN (
    SELECT f.server AS server, o.master AS master, o.name AS name, o.sentinel AS sentinel, MAX(o.config_epoch) AS epoch
    FROM connect_failure AS f
    JOIN traffic_sentinel AS o ON host_of(o.sentinel) = f.client AND port_of(o.master) = port_of(f.server)
    GROUP BY f.server
    -- If several groups use this port, the server may belong to any of them.
    HAVING COUNT(DISTINCT o.name) = 1 AND MAX(o.config_epoch) > 0
  ) AS s ON s.server = c.server
  -- Sentinels keep reconnecting to the old master by design, so attempts from their hosts are not reported.
  WHERE c.count >= 3
    AND NOT EXISTS (SELECT 1 FROM traffic_sentinel AS o WHERE host_of(o.sentinel) = c.client)
    -- Every client fails until the failover is complete.
    AND c.client <> c.server_host AND NOT EXISTS (SELECT 1 FROM traffic_sentinel AS o
      WHERE o.master = c.server AND (JULIANDAY(c.last_at) - JULIANDAY(o.last_at)) * 86400 < 5)
  GROUP BY c.server
  UNION ALL
  SELECT w.node, MIN(w.client), SUM(w.count), MIN(w.first_frame), MIN(w.stream), w.master, w.name, w.sentinel, 'replica'
  FROM (
    SELECT DISTINCT e.node, e.client, e.command, e.count, e.first_frame, e.stream, s.master, s.name, s.sentinel
    FROM traffic_error AS e
    JOIN (SELECT master, MIN(name) AS name, MIN(sentinel) AS sentinel FROM traffic_sentinel
      WHERE config_epoch > 0 GROUP BY master) AS s
    JOIN resync AS r ON r.master = s.master AND r.replica = host_of(e.node)
      AND COALESCE(r.replica_port = port_of(e.node), 1)
    -- After a failover, the old master syncs from the new master and rejects writes with READONLY.
    WHERE e.code = 'READONLY' AND e.count >= 3 AND e.seconds >= 2
      -- Skip clients that later wrote to the new master, because these clients have noticed the failover.
      AND NOT EXISTS (SELECT 1 FROM traffic_command AS c WHERE c.client = e.client AND c.node = s.master
        AND c.writes = 1 AND c.last_frame > e.last_frame)
  ) AS w
  GROUP BY w.node
message: >-
  {client} keeps using {server:node}, which {state} ({count:plural(failure)}). Sentinel reports {master:node} as the
  master
impact: "This client can't write until it connects to the new master."
words:
  state:
    down: "does not accept connections"
    replica: is a replica
explain: |
  The address is hard-coded in the client's configuration, or the client queried Sentinel only once, at startup. Clients
  must query Sentinel for the master's address each time they connect.
breaks: [routing]
explains: [traffic/connect-unanswered]
evidence:
  - { source: "{client} to {server:node}", text: "first failure in frame {first_frame}, tcp.stream eq {stream}" }
  - { source: "{sentinel:node}", text: "reports {master} as the master" }
falsepositives:
  - "Sentinels, which intentionally keep connecting to the old master."
references:
  - "https://redis.io/docs/latest/develop/reference/sentinel-clients/"
fix:
  - advice:
      - text: Point the application on {client} at {master} for now. Then replace the fixed address with the Sentinel
          class of its client library.
