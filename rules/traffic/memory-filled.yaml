title: "One client sent most of the writes to a node that reached maxmemory"
severity: critical
client_effect: writes_fail
key: [client, node]
subjects: { node: node, client: about }
parameters:
  bytes: { default: 1048576, unit: "B", meaning: "minimum bytes that one client must have written" }
sql: |
  WITH written AS (
    SELECT c.node AS node, c.client AS client, SUM(c.request_bytes) AS bytes, SUM(c.calls) AS calls,
      MAX(c.largest_request) AS largest, MIN(c.first_frame) AS first_frame,
      SUM(SUM(c.request_bytes)) OVER (PARTITION BY c.node) AS total, COUNT(*) OVER (PARTITION BY c.node) AS clients
    FROM traffic_command AS c WHERE c.writes = 1 GROUP BY c.node, c.client
  )
  SELECT w.node AS node, w.client AS client, w.bytes AS bytes, w.bytes * 100 / w.total AS percent, w.calls AS calls,
    w.largest AS largest, w.first_frame AS first_frame, SUM(e.count) AS refusals, MIN(e.first_frame) AS frame
  FROM written AS w
  JOIN traffic_error AS e ON e.node = w.node AND e.code = 'OOM' AND e.reason = 'command not allowed when used memory'
  WHERE w.bytes >= :bytes AND w.bytes * 10 >= w.total * 8 AND w.clients >= 2
  GROUP BY w.node, w.client
  -- Do not blame a client if the node was already returning OOM errors before the client's first write.
  HAVING MIN(e.first_frame) > w.first_frame
message: "{client} wrote {bytes:bytes} to {node:node} ({percent}% of the captured bytes written). The node rejected
  {refusals:plural(request)} with OOM"
impact: "The node rejects writes from all clients."
explain: |
  The node reached maxmemory while the traffic was captured, and nearly all bytes that were written came from one host:
  a batch job, an import, or values that have grown.
breaks: [memory]
explains: [traffic/big-request]
evidence:
  - { source: "{client} to {node:node}",
      text: "{calls:plural(write)} with {bytes:bytes}, the largest {largest:bytes}: first in frame {first_frame}" }
  - { source: "{node:node}", text: "-OOM: first in frame {frame}" }
falsepositives:
  - "A node that was full when the capture began."
references:
  - "https://redis.io/docs/latest/develop/reference/eviction/"
fix:
  - advice:
      - text: Stop the job on {client}. Find the keys that it wrote, and delete those that are not needed.
        rcdoctor: keys {node}
      - text: If the data is needed, raise the limit. Set NEW_MAXMEMORY to a size that fits the host's memory.
        on: node.shard
        set: maxmemory {NEW_MAXMEMORY}
