title: A cache has a high miss rate
severity: notice
applies: ">=2.8"
key: [client, node]
subjects: { node: node, client: about }
parameters:
  minimum: { default: 300, unit: misses, meaning: minimum number of misses; some are normal when an application starts }
sql: |
  SELECT g.client AS client, g.node AS node, g.replies AS reads, g.misses AS misses,
    g.misses * 100 / g.replies AS percent, SUM(s.calls) AS sets, g.first_frame AS first_frame
  FROM traffic_command AS g
  JOIN traffic_command AS s ON s.client = g.client AND s.node = g.node AND s.command IN ('SET', 'SETEX', 'PSETEX')
  WHERE g.command = 'GET' AND g.misses >= :minimum AND g.misses * 2 >= g.replies
  GROUP BY g.client, g.node
  -- An application refills its cache after each miss, so it sends about one SET per miss (within 5%).
  HAVING ABS(SUM(s.calls) - g.misses) * 20 <= g.misses
message: "{percent}% of the reads from {client} on {node:node} are cache misses ({misses} of {reads:plural(read)}). The
  client sent about one SET per miss, probably to refill the cache"
impact: "If the client fetches the missing values from a database, each miss adds load there."
explain: |
  Keys disappear before they are read again. They may be evicted because maxmemory is too small for the working set, or
  they may expire too soon. The key names may also contain a part that changes with every request. A cache that was just
  emptied or started shows the same pattern for a while.
evidence:
  - source: "{client} to {node:node}"
    text: "{misses} GET misses, {sets} SET calls: first in frame {first_frame}"
falsepositives:
  - "A cache that has just been started."
references:
  - "https://redis.io/docs/latest/develop/reference/eviction/"
fix:
  - advice:
      - text: Check why the keys disappear. Raise maxmemory if evicted_keys is rising, or use longer TTLs if
          expired_keys is rising.
        run: INFO stats
