title: A node has no maxmemory, and much of the available memory is in use
severity: warning
basis: observation
harm: later
proved_by_files: true
key: [node]
subjects: [node]
sql: |
  WITH server AS (
    -- Servers share the memory of their host, unless they have a memory limit of their own.
    SELECT m.*, MIN(COALESCE(p.cgroup_limit_bytes, k.memory_limit, m.host_bytes), m.host_bytes) AS memory_bytes,
      IIF(COALESCE(p.cgroup_limit_bytes, k.memory_limit) < m.host_bytes, m.node, l.machine) AS place
    FROM memory AS m
    JOIN placement AS l ON l.node = m.node
    LEFT JOIN host_process AS p ON p.node = m.node
    LEFT JOIN pod AS k ON k.node = m.node
  ),
  here AS (SELECT s.place AS place, COUNT(*) AS nodes, SUM(s.used_bytes) AS bytes FROM server AS s GROUP BY s.place)
  SELECT s.node AS node, s.used_bytes AS used_bytes, h.nodes AS nodes, h.bytes AS together_bytes,
    s.memory_bytes AS memory_bytes, s.memory_bytes * 7 / 10 / h.nodes AS share_bytes,
    -- The suggested maxmemory must leave room for the dataset to grow.
    s.memory_bytes / h.nodes > s.used_bytes * 2 AS share_fits
  FROM server AS s
  JOIN here AS h ON h.place = s.place
  -- Report a missing maxmemory only once the servers use over 25% of the memory, because the risk is low until then.
  WHERE s.limit_bytes = 0 AND h.bytes * 4 > s.memory_bytes
message: >-
  {node:node} has no maxmemory limit. On its host or in its container, {nodes:plural(node uses|nodes use)}
  {together_bytes:bytes} of the {memory_bytes:bytes} available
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
