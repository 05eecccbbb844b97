title: A container's memory limit is not above maxmemory
severity: warning
harm: later
applies: ">=3.0"
key: [deployment, workload]
subjects: [node]
sql: |
  SELECT c.deployment AS deployment, c.workload AS workload, MIN(c.node) AS node, c.memory_limit_at AS place,
    c.memory_limit AS limit_bytes, c.maxmemory AS maxmemory, c.maxmemory * 3 / 2 AS wanted_bytes
  FROM container AS c
  WHERE c.memory_limit <= c.maxmemory
  GROUP BY c.deployment, c.workload
message: "{place}: {workload} is limited to {limit_bytes:bytes}, and its maxmemory is {maxmemory:bytes}"
impact: "the kernel kills the server before it evicts a key or refuses a write"
explain: |
  maxmemory bounds the data. The process needs more: for fragmentation, replication buffers, and the pages that change
  while a child process saves. A container that reaches its limit is killed, with exit code 137.
evidence:
  - { source: "{place}", text: "memory limit {limit_bytes:bytes}" }
  - { node: node, config: maxmemory }
falsepositives: ["The data stays far below both."]
references: ["https://redis.io/docs/latest/develop/reference/eviction/"]
fix:
  - advice:
      - text: Raise the memory limit at {place} to {wanted_bytes:bytes}, or to twice maxmemory if the server saves under
          heavy writes.
tests:
  - name: equal, and lower
    given:
      container:
        - { node: "a:1", workload: a, memory_limit: 100, maxmemory: 100 }
        - { node: "b:1", workload: b, memory_limit: 50, maxmemory: 100 }
    expect: [{ workload: a }, { workload: b, limit_bytes: 50 }]
  - name: room to spare, or no limit
    given: { container: [{ node: "a:1", memory_limit: 200, maxmemory: 100 }, { node: "b:1", maxmemory: 100 }] }
    expect: []
