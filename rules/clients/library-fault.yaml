title: A client uses a library version with a known bug
severity: warning
applies: ">=7.2"
key: [library]
subjects: [node]
tables:
  # Each bug affects the library versions from "low" to "high". A bug is reported only if one host has at least the
  # listed number of connections to one node. The list was last updated in December 2026.
  known_bug:
    columns: [library, low, high, connections, what, bug, fixed]
    rows:
      - ["go-redis*", 90500, 90504, 1, wrong_reply, CVE-2025-29923, 9.5.5]
      - ["go-redis*", 90600, 90602, 1, wrong_reply, CVE-2025-29923, 9.6.3]
      - ["go-redis*", 90700, 90701, 1, wrong_reply, CVE-2025-29923, 9.7.3]
      - ["redis-py *", 50000, 79999, 100, leak, "redis/redis-py#3572", 8.0.0]
sql: |
  WITH used AS (
    SELECT c.library AS library, c.node AS node, c.host AS host, k.what AS what, k.bug AS bug, k.fixed AS fixed,
      k.connections AS needed, COUNT(*) AS connections
    FROM known_bug AS k
    JOIN client AS c ON c.library GLOB k.library AND c.library_num BETWEEN k.low AND k.high
    GROUP BY c.library, c.node, c.host
  )
  SELECT u.library AS library, u.what AS what, u.bug AS bug, u.fixed AS fixed, MIN(u.node) AS node, MIN(u.host) AS host,
    SUM(u.connections) AS connections
  FROM used AS u
  WHERE u.connections >= u.needed
  GROUP BY u.library
message: >-
  The client library "{library}" {what} ({bug}). This version is used by {connections:plural(connection)}, for example
  from {host} to {node:node}
impact: >-
  The application may receive wrong data, or the server may run out of connections. No server setting prevents this.
words:
  what:
    wrong_reply: may return the reply to a different request
    leak: leaks connections each time its asyncio cluster client refreshes the slot map
explain: |
  Libraries report their name and version (CLIENT SETINFO, since 2023). A few releases have bugs that look like server
  problems. go-redis reads replies in the wrong order on a connection whose handshake timed out; redis-py before 8.0
  leaks its open connections.
topics: [upgrade]
evidence:
  - { source: "{node} CLIENT LIST", text: "{library}" }
falsepositives:
  - "go-redis with DisableIdentity, or a fork that has the fix."
references:
  - "redis/go-redis#3295"
  - "redis/redis-py#3572"
  - "redis/redis-py#4057"
fix:
  - advice:
      - text: Upgrade the library to {fixed} or later in the application on {host}.
