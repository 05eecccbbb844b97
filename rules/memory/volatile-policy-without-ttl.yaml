title: The eviction policy finds almost no keys to evict
severity: warning
basis: observation
key: [node]
subjects: [node]
topics: [OOM, EXECABORT]
sql: |
  SELECT m.node AS node, m.policy AS policy, k.keys AS keys, k.expires AS expires, m.limit_bytes AS limit_bytes,
    m.used_bytes * 100 / m.limit_bytes AS percent,
    -- A small share of the keys can still hold most of the memory.
    IIF(k.expires >= 100, 'notice', NULL) AS severity
  FROM memory AS m
  JOIN node AS n ON n.node = m.node AND n.role = 'master'
  JOIN (
    SELECT s.node AS node, SUM(s.keys) AS keys, SUM(s.expires) AS expires FROM keyspace AS s GROUP BY s.node
  ) AS k ON k.node = m.node
  WHERE m.policy LIKE 'volatile%' AND m.limit_bytes > 0 AND k.keys >= 100 AND k.expires * 20 < k.keys
    AND m.used_bytes * 2 > m.limit_bytes
message: >-
  {node:node} can evict only keys with a TTL (policy {policy}), but fewer than 5% of its {keys:number} keys have one
impact: >-
  The node is at {percent}% of maxmemory. If it runs out of keys to evict at the limit, it rejects writes with OOM.
explain: |
  Volatile policies evict only keys that have a TTL. If clients write keys without a TTL, there is nothing to evict. A
  SET without EX creates such a key, and also removes the TTL of a key that it overwrites.
  To check manually: compare expires with keys in INFO keyspace.
explains: [clients/commands-refused, memory/oom-noeviction, memory/maxmemory-near]
evidence:
  - { node: node, config: maxmemory-policy }
  - { source: "{node:node} INFO keyspace", text: "{keys} keys, {expires} with a TTL" }
falsepositives:
  - "The few keys with a TTL hold most of the memory."
references:
  - "https://redis.io/docs/latest/develop/reference/eviction/"
fix:
  - advice:
      - text: Find the prefixes of keys that never expire, and make the application set TTLs.
        rcdoctor: keys {node}
      - text: If the data is only a cache, you can change maxmemory-policy to allkeys-lru on all servers instead. Any
          key may then be evicted.
