title: The next save may need more memory than is free
severity: warning
basis: inference
rests_on: the memory that the last save needed
harm: later
applies: ">=4.0"
key: [node]
subjects: [node]
sql: |
  WITH copy AS (
    SELECT p.node AS node, MAX(COALESCE(p.save_copied_bytes, 0), COALESCE(p.aof_copied_bytes, 0)) AS bytes
    FROM persistence AS p
    WHERE COALESCE(p.saving, 0) = 0 AND COALESCE(p.aof_rewriting, 0) = 0
  )
  SELECT h.node AS node, h.machine AS machine, c.bytes AS copied_bytes, h.rss_bytes AS rss_bytes,
    MIN(
      COALESCE(h.cgroup_limit_bytes - h.rss_bytes, m.memory_available_bytes),
      COALESCE(m.memory_available_bytes, h.cgroup_limit_bytes - h.rss_bytes)
    ) AS free_bytes
  FROM host_process AS h
  JOIN copy AS c ON c.node = h.node
  LEFT JOIN host AS m ON m.machine = h.machine
  -- The usage of a cgroup includes the page cache, which the kernel can reclaim, so subtract the server's RSS instead.
  WHERE c.bytes > 67108864
    AND (c.bytes > m.memory_available_bytes OR c.bytes > h.cgroup_limit_bytes - h.rss_bytes)
message: 'The last background save on {node:node} needed {copied_bytes:bytes} for copy-on-write, but only
  {free_bytes:bytes} of memory is free on host "{machine}"'
impact: "The kernel may kill the server or its child process during the next save."
explain: |
  A save runs in a child process that shares memory with its parent. Each page that the parent modifies during the save
  is copied (copy-on-write). Under a heavy write load, the entire dataset may be copied, and transparent huge pages
  accelerate this. The server reports how much memory the last save copied. If that amount exceeds the available memory,
  a similar save runs out of memory.
  To check manually: compare rdb_last_cow_size and aof_last_cow_size in INFO persistence with MemAvailable or the
  container's memory limit.
may_cause: [persistence/rdb-save-failing, persistence/aof-rewrite-failing]
evidence:
  - { node: node, info: rdb_last_cow_size }
  - { node: node, info: aof_last_cow_size }
  - { source: "{machine}", text: "{free_bytes:bytes} available" }
falsepositives:
  - "A save is running, so its copy-on-write memory is already in use."
  - "Less than 64 MB was copied."
references:
  - "redis/redis#11902"
fix:
  - advice:
      - text: Add memory to the host or container, so that more than {copied_bytes:bytes} is free. Until then, save only
          when there are few writes.
      - text: See which keys use the memory.
        rcdoctor: keys {node}
