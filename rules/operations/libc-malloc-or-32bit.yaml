title: A server with a large dataset is a 32-bit build or does not use jemalloc
severity: notice
key: [node]
subjects: [node]
sql: |
  SELECT p.node AS node, COALESCE(m.allocator, 'unknown') AS allocator, COALESCE(p.word_bits, 64) AS word_bits,
    m.used_bytes AS used_bytes, IIF(p.word_bits = 32, 'bits_32', 'libc') AS what
  FROM process AS p
  JOIN memory AS m ON m.node = p.node
  WHERE (p.word_bits = 32 AND m.used_bytes > 1073741824)
    OR (m.allocator = 'libc' AND m.used_bytes > 1073741824 AND m.rss_bytes > 1.2 * m.used_bytes)
message: "{node:node} holds {used_bytes:bytes} of data and {what}"
impact: "The libc allocator causes more fragmentation and does not support active defragmentation. A 32-bit build is
  limited to 3 GB."
words:
  what:
    bits_32: is a 32-bit build
    libc: uses the libc allocator instead of jemalloc
explain: |
  The server is designed for jemalloc, which releases memory, reports how much is lost to fragmentation, and supports
  active defragmentation. Builds with MALLOC=libc (many packages for Python and Alpine) lack these features. A 32-bit
  process has 4 GB of address space, partly used by the system.
explains: [memory/fragmentation-high]
evidence:
  - { node: node, info: mem_allocator }
  - { node: node, info: arch_bits }
  - { node: node, info: mem_fragmentation_ratio }
falsepositives:
  - "Small nodes, for which it makes no difference."
  - "Little memory is lost to fragmentation."
references: ["https://redis.io/docs/latest/operate/oss_and_stack/management/optimization/memory-optimization/"]
fix:
  - advice:
      - text: Install a 64-bit build with jemalloc, such as the Debian or RHEL package.
      - text: Restart the nodes one at a time, replicas first. Before each restart, check that the node can be stopped.
        rcdoctor: ok-to-stop {all.seed} {node}
