title: The total maxmemory of the servers on a host exceeds its RAM
severity: warning
basis: observation
harm: later
key: [machine]
subjects: [node]
sql: |
  SELECT h.machine AS machine, h.memory_bytes AS memory_bytes, SUM(m.limit_bytes) AS sum_bytes, COUNT(*) AS nodes,
    MIN(p.node) AS node,
    GROUP_CONCAT(IIF(m.limit_bytes <= h.memory_bytes * 6 / 10 / h.nodes, NULL, p.node)) AS too_high,
    -- The suggested maxmemory is an equal share of 60% of the host's memory.
    -- Omit the suggestion if that share is too small for a server's data or too large for a cgroup limit.
    IIF(h.memory_bytes / h.nodes BETWEEN MAX(m.used_bytes) * 2 AND COALESCE(MIN(p.cgroup_limit_bytes), h.memory_bytes),
      h.memory_bytes * 6 / 10 / h.nodes, NULL) AS new_maxmemory
  FROM host AS h
  JOIN host_process AS p ON p.machine = h.machine
  JOIN memory AS m ON m.node = p.node AND m.limit_bytes > 0
  GROUP BY h.machine, h.memory_bytes
  HAVING SUM(m.limit_bytes) > h.memory_bytes
message: 'Host "{machine}" has only {memory_bytes:bytes} of RAM, but runs {nodes:plural(server)} with a total maxmemory
  of {sum_bytes:bytes}'
impact: "If the datasets grow, the kernel may swap or kill a server before maxmemory takes effect."
explain: |
  Each server enforces its own maxmemory, regardless of other servers or its cgroup. A server also needs memory beyond
  maxmemory for fragmentation, replication buffers, and copy-on-write during a save. Unless the host and the container
  have significantly more memory, they run out before maxmemory is reached.
evidence:
  - { source: "{machine} /proc/meminfo", text: "MemTotal {memory_bytes:bytes}" }
  - { source: "INFO memory of {nodes:plural(server)}", text: "maxmemory {sum_bytes:bytes} in total" }
falsepositives:
  - "Servers without maxmemory (see memory/maxmemory-unset)."
references:
  - "redis/redis#11902"
fix:
  - advice:
      - text: Lower maxmemory so that the servers together use at most 60% of the host's memory. Their current datasets
          fit in the new limit.
        on: too_high
        set: maxmemory {new_maxmemory}
      - text: Add memory or lower maxmemory, so that the servers together can use about 60% of the host's memory.
          Setting maxmemory below a server's used memory causes evictions or OOM errors.
        if: not new_maxmemory
cases:
  container:
    title: A container's memory limit is too low for maxmemory
    basis: observation
    key: [node]
    sql: |
      SELECT m.node AS node, COALESCE(p.cgroup_limit_bytes, k.memory_limit) AS limit_bytes,
        m.limit_bytes AS maxmemory_bytes,
        IIF(m.used_bytes * 2 < COALESCE(p.cgroup_limit_bytes, k.memory_limit),
          COALESCE(p.cgroup_limit_bytes, k.memory_limit) * 6 / 10, NULL) AS new_maxmemory
      FROM memory AS m
      LEFT JOIN pod AS k ON k.node = m.node
      LEFT JOIN host_process AS p ON p.node = m.node
      -- A server needs at least 10% more memory than maxmemory for buffers, fragmentation and copy-on-write.
      WHERE COALESCE(p.cgroup_limit_bytes, k.memory_limit) < m.limit_bytes * 1.1
    message: >-
      {node:node} has a cgroup memory limit of {limit_bytes:bytes}, which is too low for its maxmemory of
      {maxmemory_bytes:bytes}
    impact: "If the dataset grows, the kernel may kill the server before it evicts keys or rejects writes."
    evidence: [{ node: node, config: maxmemory }, { source: cgroup memory limit, text: "{limit_bytes:bytes}" }]
    fix:
      - advice:
          - text: Set maxmemory to 60% of the current memory limit, which leaves room for buffers and saves.
            set: maxmemory {new_maxmemory}
          - text: Raise the memory limit of the container or unit to at least 1.5 times maxmemory. Lowering maxmemory
              instead could cause evictions or OOM errors.
            if: not new_maxmemory
  in_files:
    title: A container's memory limit is at or below maxmemory
    basis: observation
    key: [deployment, workload]
    sql: |
      SELECT c.deployment AS deployment, c.workload AS workload, MIN(c.node) AS node, c.memory_limit_at AS place,
        c.memory_limit AS limit_bytes, c.maxmemory AS maxmemory, c.maxmemory * 3 / 2 AS wanted_bytes
      FROM container AS c
      WHERE c.memory_limit <= c.maxmemory
      GROUP BY c.deployment, c.workload
    message: >-
      The workload "{workload}" has a memory limit of {limit_bytes:bytes}, which is too low for its maxmemory of
      {maxmemory:bytes} (see {place})
    impact: "If the dataset grows, the kernel may kill the server before it evicts keys or rejects writes."
    evidence:
      - { source: "{place}", text: "memory limit {limit_bytes:bytes}" }
      - { node: node, config: maxmemory }
    fix:
      - advice:
          - text: Raise the memory limit at {place} to {wanted_bytes:bytes}, or to twice maxmemory if the server
              saves under heavy writes.
