title: Key expiration or eviction stalls a node
severity: warning
key: [node]
subjects: [node]
confirm: 2s
sql: |
  WITH spike AS (
    SELECT l.node AS node, l.event AS what, MAX(l.last_ms, COALESCE(l.max_ms, 0)) AS ms FROM latency_event AS l
    WHERE l.event IN ('expire-cycle', 'expire-del', 'eviction-cycle', 'eviction-del', 'eviction-lazyfree')
      AND l.age_seconds <= 3600 AND (l.last_ms >= 100 OR l.max_ms >= 100 AND l.age_seconds < 60)
    UNION ALL
    SELECT r.node, 'expire_share', NULL FROM rate AS r
    WHERE r.name = 'expire_cycle_cpu_milliseconds' AND r.window_ms >= 200 AND r.per_second > 150
  )
  SELECT s.node AS node, MIN(s.what) AS what, MAX(s.ms) AS longest_ms,
    IIF(MIN(s.what) LIKE 'eviction%', 'eviction', 'expiry') AS how, a.expired_keys AS expired,
    a.evicted_keys AS evicted, a.expire_cycle_ms AS expire_cycle_ms
  FROM spike AS s
  LEFT JOIN activity AS a ON a.node = s.node
  GROUP BY s.node
message: "{node:node} stalls briefly because {how}"
impact: "Commands are delayed during each stall, which causes latency spikes."
words:
  what: { expire_share: high CPU time in the expire cycle }
  how: { eviction: "it has reached maxmemory and is evicting keys", expiry: many keys expire at the same time }
explain: |
  The server looks for expired keys ten times a second, and keeps sampling while more than a tenth or a quarter of a
  sample has expired. When very many keys get the same TTL at once (a mass import, a daily job) they expire together,
  and the server spends a quarter of its time deleting them. Evictions at maxmemory happen within commands, and a large
  eviction blocks all clients. To check manually, read LATENCY LATEST (with latency-monitor-threshold set),
  expire_cycle_cpu_milliseconds and expired_stale_perc in INFO stats.
breaks: [speed]
evidence:
  - { source: "{node:node} LATENCY LATEST", text: "{what} {longest_ms} ms" }
  - { node: node, info: expire_cycle_cpu_milliseconds }
  - { node: node, info: expired_keys }
  - { node: node, info: evicted_keys }
falsepositives:
  - "A single spike more than an hour ago."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/optimization/latency/"
fix:
  - advice:
      - text: Free expired keys in the background.
        if: how = expiry
        set: lazyfree-lazy-expire yes
      - text: Add random jitter to the TTLs, so that keys do not expire together.
        if: how = expiry
      - text: Free evicted keys in the background.
        if: how = eviction
        set: lazyfree-lazy-eviction yes
      - text: Find out what fills the memory.
        if: how = eviction
        rcdoctor: why memory {node}
