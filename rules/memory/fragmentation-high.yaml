title: A node has high memory fragmentation
severity: warning
basis: observation
applies: ">=4.0"
key: [node]
subjects: [node]
sql: |
  SELECT m.node AS node, m.fragmentation AS fragmentation, m.rss_bytes AS rss_bytes, m.used_bytes AS used_bytes,
    COALESCE(m.allocator_fragmentation_bytes, m.rss_bytes - m.used_bytes) AS wasted_bytes,
    -- After a mass deletion, new keys can reuse the gaps.
    m.allocator LIKE 'jemalloc%' AS jemalloc, IIF(m.peak_bytes > 1.3 * m.used_bytes, 'notice', NULL) AS severity
  FROM memory AS m
  -- By default, active defragmentation ignores less than 100 MB (active-defrag-ignore-bytes).
  WHERE wasted_bytes > 104857600 AND m.rss_bytes > 1.5 * m.used_bytes AND COALESCE(m.defragmenting, 0) = 0
message: "{node:node} occupies {rss_bytes:bytes} of RAM (RSS) for {used_bytes:bytes} of data"
impact: "Fragmentation wastes {wasted_bytes:bytes}. The host may run out of memory before maxmemory is reached."
explain: |
  Memory is allocated in pages. When keys of many sizes are created and deleted, unusable gaps remain, and pages that
  are nearly empty can't be released. jemalloc can compact the data while the server runs (activedefrag, 4.0+).
  To check manually: read mem_fragmentation_ratio and allocator_frag_ratio in INFO memory, or run MEMORY DOCTOR.
evidence:
  - { node: node, info: mem_fragmentation_ratio }
  - { node: node, info: allocator_frag_ratio }
  - { node: node, info: used_memory_rss }
  - { node: node, config: activedefrag }
falsepositives:
  - "Many keys were deleted, and the dataset will grow again."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/optimization/memory-optimization/"
fix:
  - advice:
      - text: Enable active defragmentation, which costs some CPU time.
        if: jemalloc
        set: activedefrag yes
      - text: If the server was built without active defragmentation, only a restart releases the memory.
        server: restart
        optional: true
