title: Clients are disconnected because their requests are too large
severity: error
basis: observation
client_effect: disconnected
blocks: [promotion]
applies: ">=7.4"
key: [node]
subjects: [node]
topics: [client-query-buffer-limit]
confirm: 2s
sql: |
  SELECT a.node AS node, a.total AS times,
    IIF(a.increase = 0 OR a.trend = 'unmeasured', 'warning', NULL) AS severity,
    (SELECT c.value + 0 < 1073741824 FROM config AS c
      WHERE c.node = a.node AND c.name = 'client-query-buffer-limit' AND c.origin = 'live') AS limit_lowered
  FROM counter AS a
  WHERE a.name = 'client_query_buffer_limit_disconnections' AND a.total >= 2 AND a.trend <> 'past'
message: >-
  {node:node} has disconnected clients {times:plural(time)} because a request exceeded client-query-buffer-limit
impact: "The oversized requests fail, and the client sees only a closed connection."
explain: |
  A server buffers a request until it is complete. If a large value, a transaction or a pipeline behind a blocking
  command needs more than client-query-buffer-limit (1 GB by default), the server closes the connection without an error
  reply.
breaks: [sessions, equal_settings]
evidence:
  - { node: node, info: client_query_buffer_limit_disconnections }
  - { node: node, config: client-query-buffer-limit }
falsepositives:
  - "The client has since been fixed."
references:
  - "https://redis.io/docs/latest/develop/reference/clients/"
fix:
  - advice:
      - text: Raise the limit to its default.
        if: limit_lowered
        set: client-query-buffer-limit 1gb
      - text: Find the client in the log, and make it send smaller requests.
        grep_log: max query buffer length
