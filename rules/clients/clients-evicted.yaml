title: A node disconnects clients because they use too much memory
severity: error
basis: observation
client_effect: disconnected
blocks: [promotion]
applies: ">=7.0"
key: [node]
subjects: [node]
topics: [maxmemory-clients]
confirm: 2s
sql: |
  SELECT e.node AS node, e.total AS evicted, c.value AS limit_value,
    IIF(c.value GLOB '*%', MIN(100, 2 * c.value) || '%', MAX(64, c.value / 524288) || 'mb') AS wanted_limit,
    IIF(e.increase = 0 OR e.trend = 'unmeasured', 'warning', NULL) AS severity
  FROM counter AS e
  JOIN config AS c ON c.node = e.node AND c.name = 'maxmemory-clients' AND c.origin = 'live' AND c.value <> '0'
  WHERE e.name = 'evicted_clients' AND e.trend <> 'past'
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
  - "A single client that was stopped in a debugger."
references:
  - "https://redis.io/docs/latest/develop/reference/clients/"
fix:
  - advice:
      - text: Find the clients with the highest tot-mem, and make them send or fetch less at once.
        run: CLIENT LIST
      - text: If the clients need that memory, raise the limit.
        set: maxmemory-clients {wanted_limit}
