title: A node has no maxmemory, and its host's memory is filling up
severity: warning
harm: later
proved_by_files: true
key: [node]
subjects: [node]
sql: |
  WITH here AS (
    SELECT l.machine AS machine, COUNT(*) AS nodes, SUM(m.used_bytes) AS used_bytes, MAX(m.host_bytes) AS host_bytes
    FROM placement AS l
    JOIN memory AS m ON m.node = l.node
    GROUP BY l.machine
  )
  SELECT m.node AS node, m.used_bytes AS used_bytes, h.nodes AS nodes, h.used_bytes AS together_bytes,
    MIN(COALESCE(p.cgroup_limit_bytes, h.host_bytes), h.host_bytes) AS memory_bytes,
    MIN(COALESCE(p.cgroup_limit_bytes, h.host_bytes), h.host_bytes) * 7 / 10 / h.nodes AS share_bytes,
    -- The suggested maxmemory must leave room for the dataset to grow, and must stay below the pod's memory limit.
    MIN(COALESCE(p.cgroup_limit_bytes, h.host_bytes), h.host_bytes) / h.nodes
      BETWEEN m.used_bytes * 1.6 AND COALESCE(k.memory_limit, h.host_bytes) AS share_fits
  FROM memory AS m
  JOIN placement AS l ON l.node = m.node
  JOIN here AS h ON h.machine = l.machine
  LEFT JOIN host_process AS p ON p.node = m.node
  LEFT JOIN pod AS k ON k.node = m.node
  -- Report a missing maxmemory only once the servers use over 25% of the memory, because the risk is low until then.
  WHERE m.limit_bytes = 0 AND h.used_bytes * 4 > MIN(COALESCE(p.cgroup_limit_bytes, h.host_bytes), h.host_bytes)
message: >-
  {node:node} has no maxmemory limit. On its host, {nodes:plural(node uses|nodes use)} {together_bytes:bytes} of the
  {memory_bytes:bytes} available
impact: "When memory runs out, the kernel swaps or kills the largest process, which is usually a server."
explain: |
  Without maxmemory a server allocates memory until the system runs out. With a limit it evicts keys or refuses writes
  instead. Clients can handle that more easily than a killed server. The limit must leave room for copy-on-write during
  saves, for fragmentation and for buffers. Use 70% to 75% of the host's memory, divided among its nodes.
evidence:
  - { node: node, config: maxmemory }
  - { node: node, info: used_memory }
  - { node: node, info: total_system_memory }
falsepositives:
  - "The dataset is small. Nothing is reported until a quarter of the memory is used."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/admin/"
fix:
  - advice:
      - text: >-
          Set maxmemory so that the servers together use at most 70% of the memory. The current dataset fits in this
          limit.
        if: share_fits
        set: maxmemory {share_bytes}
      - text: >-
          If the servers need more than 70% of the available memory, add memory first. Then set maxmemory, replacing
          NEW_MAXMEMORY with a value above the {used_bytes:bytes} in use. A lower value causes evictions or OOM errors.
        if: not share_fits
        set: maxmemory {NEW_MAXMEMORY}
