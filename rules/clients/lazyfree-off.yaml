title: Large keys are freed in the main thread
severity: notice
applies: ">=4.0"
key: [node]
subjects: [node]
tables:
  lazy_setting:
    columns: [what, name]
    rows:
      - [del, lazyfree-lazy-user-del]
      - [getdel, lazyfree-lazy-user-del]
      - [flushall, lazyfree-lazy-user-flush]
      - [flushdb, lazyfree-lazy-user-flush]
      - [rename, lazyfree-lazy-server-del]
      - [expire, lazyfree-lazy-expire]
      - [pexpire, lazyfree-lazy-expire]
      - [expireat, lazyfree-lazy-expire]
      - [expire-del, lazyfree-lazy-expire]
      - [eviction-del, lazyfree-lazy-eviction]
sql: |
  WITH stall AS (
    SELECT s.node AS node, s.command AS what, s.duration_us / 1000 AS ms, s.age_seconds AS age_seconds
    FROM slow_entry AS s
    UNION ALL
    SELECT l.node, l.event, l.max_ms, l.age_seconds FROM latency_event AS l
  )
  SELECT f.node AS node, f.what AS what, MAX(f.ms) AS longest_ms, COUNT(DISTINCT c.name) AS settings,
    c.name AS setting
  FROM stall AS f
  JOIN lazy_setting AS z ON z.what = f.what
  JOIN config AS c ON c.node = f.node AND c.name = z.name AND c.origin = 'live' AND c.value = 'no'
  WHERE f.ms >= 100 AND f.age_seconds <= 86400
  GROUP BY f.node
message: >-
  {node:node} was blocked for up to {longest_ms:number} ms while freeing memory for "{what}", because lazy freeing is
  disabled
impact: "The node serves no clients while it frees a large key."
explain: |
  Freeing a large key takes time proportional to its size. Since 4.0, a background thread can free it. UNLINK and
  FLUSHALL ASYNC always use that thread. DEL, expiration, eviction and overwrites use it only if the matching
  lazyfree-lazy-* setting is yes. The default is yes in Valkey 8 and no in Redis.
breaks: [speed]
evidence:
  - { node: node, config: lazyfree-lazy-user-del }
  - { node: node, config: lazyfree-lazy-expire }
  - { node: node, config: lazyfree-lazy-eviction }
  - { source: "{node:node} SLOWLOG GET, LATENCY LATEST", text: "{what} up to {longest_ms} ms" }
falsepositives:
  - "Small keys are freed quickly and are not reported."
references:
  - "https://redis.io/docs/latest/commands/unlink/"
fix:
  - advice:
      - text: Make all nodes free large keys in the background.
        on: all.servers
        set: "{setting} yes"
