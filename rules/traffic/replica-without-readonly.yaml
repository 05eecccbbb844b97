title: A client reads from a replica without READONLY
severity: warning
basis: observation
key: [client, node]
subjects: { node: about, client: about }
sql: |
  SELECT r.client AS client, r.node AS node, SUM(r.count) AS count, MIN(r.first_frame) AS first_frame
  FROM redirect AS r
  JOIN bus_node AS b ON b.node = r.node AND b.role = 'replica'
  WHERE r.kind = 'moved'
  GROUP BY r.client, r.node
  HAVING (MAX(r.count) >= 2 OR SUM(r.count) >= 20)
    AND NOT EXISTS (
      SELECT 1 FROM traffic_command AS c WHERE c.client = r.client AND c.node = r.node AND c.command = 'READONLY'
        -- READONLY applies to a single connection, so a correct client sends it at least once per connection.
        AND c.calls >= (SELECT COUNT(*) FROM flow AS o WHERE o.client_host = r.client AND o.server = r.node)
    )
    -- Skip clients whose connections were not captured completely, because the capture may have missed READONLY.
    AND NOT EXISTS (
      SELECT 1 FROM flow AS f
      WHERE f.client_host = r.client AND f.server = r.node AND (f.handshake <> 'answered' OR f.holes > 0)
    )
    -- A client that writes to a replica has mistaken it for a master. Sending READONLY would not fix that client.
    AND NOT EXISTS (SELECT 1 FROM traffic_command AS w WHERE w.client = r.client AND w.node = r.node AND w.writes = 1)
message: "{client} reads from replica {node:node} without sending READONLY ({count:plural(MOVED redirect)})"
impact: "The replica redirects every read to its master, which adds a round trip and takes no load off the master."
explain: |
  A replica returns MOVED for every key until the connection has sent READONLY. After that, the replica serves reads for
  its master's slots. Reading from replicas must be enabled in the client (ReadOnly, read_from_replicas,
  ReadFrom.REPLICA).
breaks: [routing]
evidence:
  - { source: "{client} to {node:node}", text: "MOVED by a replica, no READONLY before: first in frame {first_frame}" }
falsepositives:
  - "A connection whose start is not in the capture."
  - "A master that became a replica moments ago. The client is redirected once and then uses the new master."
references:
  - "https://redis.io/docs/latest/commands/readonly/"
fix:
  - advice:
      - text: Enable replica reads in the client library on {client}, or make the client use masters only.
