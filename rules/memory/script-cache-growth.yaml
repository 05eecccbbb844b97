title: A node has cached an unusually large number of scripts
severity: warning
basis: observation
fix_kind: choice
key: [node]
subjects: [node]
sql: |
  SELECT m.node AS node, m.cached_scripts AS scripts, COALESCE(m.scripts_bytes, 0) AS bytes,
    -- Treat the script cache as a cause of OOM errors only if the scripts use over a quarter of maxmemory.
    m.scripts_bytes * 100 / m.limit_bytes AS share_percent
  FROM memory AS m
  WHERE m.cached_scripts > 1000 OR (m.cached_scripts > 100 AND m.scripts_bytes > 104857600)
message: "{node:node} has cached {scripts:plural(script)} ({bytes:bytes})"
impact: >-
  Memory use grows with every new script, and the server does not evict scripts to make room for keys.
explain: |
  EVAL caches each distinct script for EVALSHA. A client that embeds values in the script body instead of passing them
  as KEYS and ARGV creates a new script with each call. Since 7.4, the server keeps no more than 500 scripts sent by
  EVAL. Scripts loaded with SCRIPT LOAD are not limited in any version.
  To check manually: read number_of_cached_scripts and used_memory_scripts in INFO memory.
breaks: [memory]
evidence:
  - { node: node, info: number_of_cached_scripts }
  - { node: node, info: used_memory_scripts }
  - { node: node, info: used_memory_lua }
falsepositives:
  - "A large application may have a few hundred scripts of its own."
references:
  - "https://redis.io/docs/latest/develop/programmability/eval-intro/"
fix:
  - title: "flush the script cache"
    risk: disruptive
    on: node
    run: [SCRIPT, FLUSH, ASYNC]
    loses: "clients that use EVALSHA will get NOSCRIPT once and must load their scripts again"
    check: { gone_within: 10s }
  - advice:
      - text: Flush the script cache, which may block the server briefly. Clients that use EVALSHA must then load their
          scripts again.
        run: SCRIPT FLUSH
      - text: Make the application pass values in KEYS and ARGV instead of in the script text.
