title: Key expiration or eviction stalls a node
severity: warning
basis: observation
key: [node]
subjects: [node]
optional: [info]
confirm: 2s
sql: |
  WITH spike AS (
    SELECT l.node AS node, l.event AS what, l.last_ms AS ms, l.age_seconds AS age_seconds FROM latency_event AS l
    WHERE l.event IN ('expire-cycle', 'expire-del', 'eviction-cycle', 'eviction-del', 'eviction-lazyfree')
      AND l.age_seconds <= 3600 AND l.last_ms >= 100
    UNION ALL
    SELECT r.node, 'expire_share', NULL, 0 FROM rate AS r
    WHERE r.name = 'expire_cycle_cpu_milliseconds'
      -- The short sample of a first scan can miss the expire cycle, so a backlog also leads to a second measurement.
      AND (r.per_second > 150 OR r.window_ms < 2000 AND EXISTS (SELECT 1 FROM info AS i
        WHERE i.node = r.node AND i.field = 'expired_stale_perc' AND i.value + 0 > 10))
  )
  SELECT s.node AS node, MIN(s.what) AS what, MAX(s.ms) AS longest_ms,
    IIF(MIN(s.what) LIKE 'eviction%', 'eviction', 'expiry') AS how,
    MIN(s.age_seconds) AS last_seconds, MIN(s.age_seconds) > 600 AS is_over,
    (SELECT MAX(c.value = 'yes') FROM config AS c WHERE c.node = s.node AND c.origin = 'live'
      AND c.name = IIF(s.what LIKE 'eviction%', 'lazyfree-lazy-eviction', 'lazyfree-lazy-expire')) AS is_lazy
  FROM spike AS s
  GROUP BY s.node
message: "{node:node} has stalled while deleting {how}"
impact: "Commands are delayed during each stall, which causes latency spikes."
words:
  what: { expire_share: high CPU time in the expire cycle }
  how: { eviction: evicted keys, expiry: expired keys }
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
      - text: If large keys expire, free them in the background. Then reset these latency events, so that the next scan
          shows whether the stalls continue.
        if: [how = expiry, not is_lazy]
        set: lazyfree-lazy-expire yes
      - run: LATENCY RESET expire-cycle expire-del
      - text: If many keys expire together, add random jitter to their TTLs.
        if: how = expiry
      - text: If large keys are evicted, free them in the background. Then reset these latency events, so that the next
          scan shows whether the stalls continue.
        if: [how = eviction, not is_lazy]
        set: lazyfree-lazy-eviction yes
      - run: LATENCY RESET eviction-cycle eviction-del
      - text: Find out what fills the memory.
        if: how = eviction
        rcdoctor: why memory {node}
