title: A node has no memory limit, and its machine is filling up
severity: warning
harm: later
applies: ">=3.0"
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
    MIN(COALESCE(p.cgroup_limit_bytes, h.host_bytes), h.host_bytes) * 7 / 10 / h.nodes AS share_bytes
  FROM memory AS m
  JOIN placement AS l ON l.node = m.node
  JOIN here AS h ON h.machine = l.machine
  LEFT JOIN host_process AS p ON p.node = m.node
  -- Far from full, the limit is a matter of taste.
  WHERE m.limit_bytes = 0 AND h.used_bytes * 4 > MIN(COALESCE(p.cgroup_limit_bytes, h.host_bytes), h.host_bytes)
message: >-
  {node:node} has no maxmemory; {nodes:plural(node here uses|nodes here use)} {together_bytes:bytes} of
  {memory_bytes:bytes}
impact: "when memory runs out the kernel decides: it swaps, or kills the largest process, which is a server"
explain: |
  Without maxmemory a server takes what it needs until the system has no more. With a limit it evicts keys or refuses
  writes, which clients can handle, unlike a killed server. The limit must leave room for copies made during saves, for
  fragmentation and for buffers: 70 to 75 percent of the memory, shared by the nodes of a machine.
evidence:
  - { node: node, config: maxmemory }
  - { node: node, info: used_memory }
  - { node: node, info: total_system_memory }
falsepositives:
  - "The data is small relative to the memory: this rule waits until a quarter is used."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/admin/"
fix:
  - advice: |
      Set it on every node of the machine, here about {share_bytes:bytes} for each:
        redis-cli -u redis://{node} CONFIG SET maxmemory {share_bytes}
        redis-cli -u redis://{node} CONFIG REWRITE
      Undo: CONFIG SET maxmemory 0
tests:
  - name: two nodes fill half of a machine
    given:
      memory:
        - { node: "h:9001", used_bytes: 4000000000, limit_bytes: 0, host_bytes: 16000000000 }
        - { node: "h:9002", used_bytes: 4000000000, limit_bytes: 6000000000, host_bytes: 16000000000 }
      placement: [{ node: "h:9001", machine: h }, { node: "h:9002", machine: h }]
    expect: [{ node: "h:9001", nodes: 2, together_bytes: 8000000000, share_bytes: 5600000000 }]
  - name: half of its container
    given:
      memory: [{ node: "h:9001", used_bytes: 1000000000, limit_bytes: 0, host_bytes: 16000000000 }]
      placement: [{ node: "h:9001", machine: h }]
      host_process: [{ node: "h:9001", machine: h, cgroup_limit_bytes: 2000000000 }]
    expect: [{ node: "h:9001", memory_bytes: 2000000000 }]
  - name: a small data set, or a limit
    given:
      memory:
        - { node: "h:9001", used_bytes: 4000000, limit_bytes: 0, host_bytes: 16000000000 }
        - { node: "i:9001", used_bytes: 8000000000, limit_bytes: 9000000000, host_bytes: 16000000000 }
      placement: [{ node: "h:9001", machine: h }, { node: "i:9001", machine: i }]
    expect: []
