title: One client holds most connections to a node that has reached maxclients
severity: critical
client_effect: connections_fail
key: [client, node]
subjects: { node: node, client: about }
parameters:
  minimum:
    default: 20
    unit: connections
    meaning: minimum number of connections from one client; fewer are a normal pool
sql: |
  WITH refused AS (
    SELECT l.node AS node, SUM(l.count) AS refusals, MIN(l.first_frame) AS first_frame FROM traffic_login AS l
    WHERE l.outcome = 'too_many_clients' GROUP BY l.node
  ),
  held AS (
    SELECT f.server AS node, f.client_host AS client, COUNT(*) AS count, MIN(f.first_frame) AS frame,
      r.refusals AS refusals, r.first_frame AS first_frame, SUM(COUNT(*)) OVER (PARTITION BY f.server) AS total
    FROM flow AS f JOIN refused AS r ON r.node = f.server
    WHERE f.first_frame < r.first_frame AND (f.closed_by IS NULL OR f.last_frame > r.first_frame)
    GROUP BY f.server, f.client_host
  )
  SELECT h.node AS node, h.client AS client, h.count AS count, h.total AS total, h.refusals AS refusals,
    h.first_frame AS first_frame, h.frame AS frame
  FROM held AS h
  WHERE h.count >= :minimum AND h.count * 2 > h.total
message: "{node:node} has reached maxclients, and {client} holds {count} of the {total} connections in the capture"
impact: "The node rejected {refusals:plural(connection)}. New clients, replicas and operators can't connect."
explain: |
  When the node began to reject clients, most of its open connections came from this host. An application on that host
  opens connections and never closes them, or has a pool for each thread or worker. A higher limit only delays the
  problem.
breaks: [sessions]
explains: [clients/maxclients-reached, traffic/replica-refused]
evidence:
  - source: "{client} to {node:node}"
    text: "{count:plural(connection)} open at the first rejection (frame {first_frame}), the oldest since frame {frame}"
falsepositives:
  - "Many hosts with a few connections each."
references:
  - "https://redis.io/docs/latest/develop/reference/clients/"
fix:
  - advice:
      - text: Restart the application on {client} to free its connections, then fix its connection pool.
      - text: Until the pool is fixed, make the server close connections that have been idle for five minutes.
        run: CONFIG SET timeout 300
