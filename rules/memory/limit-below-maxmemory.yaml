title: A container's memory limit is at or below maxmemory
severity: warning
harm: later
key: [deployment, workload]
subjects: [node]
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
explain: |
  maxmemory limits the size of the dataset. The process needs additional memory for fragmentation, replication buffers,
  and the pages that change while a child process saves. A container that reaches its limit is killed, with exit code
  137.
evidence:
  - { source: "{place}", text: "memory limit {limit_bytes:bytes}" }
  - { node: node, config: maxmemory }
falsepositives: ["The dataset stays far below both limits."]
references: ["https://redis.io/docs/latest/develop/reference/eviction/"]
fix:
  - advice:
      - text: Raise the memory limit at {place} to {wanted_bytes:bytes}, or to twice maxmemory if the server saves under
          heavy writes.
