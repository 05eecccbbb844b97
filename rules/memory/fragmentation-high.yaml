title: A node has high memory fragmentation
severity: warning
applies: ">=4.0"
key: [node]
subjects: [node]
sql: |
  SELECT m.node AS node, m.fragmentation AS fragmentation, m.rss_bytes AS rss_bytes, m.used_bytes AS used_bytes,
    m.rss_bytes - m.used_bytes AS wasted_bytes, m.allocator AS allocator, m.allocator LIKE 'jemalloc%' AS jemalloc
  FROM memory AS m
  WHERE m.used_bytes > 104857600 AND m.rss_bytes > 1.5 * m.used_bytes
    AND COALESCE(m.defragmenting, 0) = 0
    -- Skip nodes that are far below their peak memory usage.
    -- After a mass deletion, the allocator keeps the freed memory for reuse.
    AND m.peak_bytes < 1.3 * m.used_bytes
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
  - "Small nodes, where the binary itself accounts for most of the RSS."
  - "Many keys were just deleted, so peak memory usage is far above current usage."
  - "Defragmentation is already running."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/optimization/memory-optimization/"
fix:
  - advice:
      - text: Release unused pages and enable active defragmentation, which costs some CPU time.
        if: jemalloc
        run: MEMORY PURGE
      - set: activedefrag yes
      - text: If the server was built without active defragmentation, only a restart releases the memory. Check first
          that the server can be stopped.
        rcdoctor: ok-to-stop {all.seed} {node}
