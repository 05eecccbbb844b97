title: A node disconnects clients because they use too much memory
severity: error
client_effect: disconnected
blocks: [promotion]
applies: ">=7.0"
key: [node]
subjects: [node]
topics: [maxmemory-clients]
confirm: 2s
sql: |
  SELECT i.node AS node, CAST(i.value AS INTEGER) AS evicted, c.value AS limit_value, r.difference AS now,
    IIF(c.value GLOB '*%', MIN(100, 2 * c.value) || '%', MAX(64, c.value / 524288) || 'mb') AS wanted_limit,
    IIF(q.node IS NULL, NULL, 'warning') AS severity
  FROM config AS c
  CROSS JOIN info AS i ON i.node = c.node AND i.field = 'evicted_clients'
  JOIN node AS n ON n.node = i.node
  LEFT JOIN rate AS r ON r.node = i.node AND r.name = 'evicted_clients'
  LEFT JOIN past_failure AS q ON (q.node, q.name) = (i.node, i.field)
  WHERE c.name = 'maxmemory-clients' AND c.origin = 'live' AND c.value <> '0'
    -- Report a node that evicted clients during the scan, or more than once a minute on average since startup.
    AND (r.difference > 0 OR CAST(i.value AS INTEGER) * 60 > n.uptime_seconds)
message: "{node:node} has disconnected {evicted:plural(client)} because total client memory exceeded maxmemory-clients"
impact: "Evicted clients lose their connection during a request, and may be evicted again after they reconnect."
explain: |
  maxmemory-clients limits the memory of all connections together: unread replies, unfinished requests, tracking tables.
  Above the limit, the server closes the connections that use the most memory. This protects the dataset from a few
  heavy clients, but a limit that is too low affects all clients. To check manually, watch evicted_clients in INFO stats
  and tot-mem in CLIENT LIST.
breaks: [sessions, equal_settings]
evidence:
  - { node: node, info: evicted_clients }
  - { node: node, config: maxmemory-clients }
falsepositives:
  - "Evictions that happened long ago, since the counter accumulates from startup."
references:
  - "https://redis.io/docs/latest/develop/reference/clients/"
fix:
  - advice:
      - text: Find the clients with the highest tot-mem, and make them send or fetch less at once.
        run: CLIENT LIST
      - text: If the clients need that memory, raise the limit.
        set: maxmemory-clients {wanted_limit}
