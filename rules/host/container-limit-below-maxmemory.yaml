title: The memory limit of the container is below maxmemory
severity: error
applies: ">=3.0"
key: [node]
subjects: [node]
sql: |
  SELECT p.node AS node, p.cgroup_limit_bytes AS limit_bytes, m.limit_bytes AS maxmemory_bytes, m.used_bytes AS used_bytes
  FROM host_process AS p
  JOIN memory AS m ON m.node = p.node
  WHERE m.limit_bytes > 0
    -- Buffers, fragmentation and the copies of a save come on top of maxmemory.
    AND p.cgroup_limit_bytes < m.limit_bytes * 1.1
message: "{node:node} may use {maxmemory_bytes:bytes} (maxmemory), but its cgroup limit is {limit_bytes:bytes}"
impact: "the kernel kills the server before it evicts a single key or refuses a write"
explain: |
  maxmemory counts the data and most buffers. The process needs more: fragmentation, replication buffers, the copies made
  while a save runs. If the container's limit is not clearly above maxmemory, the limit is hit first, and then the kernel
  kills the server instead of the server evicting keys.
explains: [host/restart-loop]
evidence:
  - { source: "{node:node} INFO memory", text: "maxmemory {maxmemory_bytes:bytes}, used {used_bytes:bytes}" }
  - { source: "memory limit of its control group", text: "{limit_bytes:bytes}" }
falsepositives:
  - "The limit leaves room, or there is none."
references:
  - "redis/redis#11902"
fix:
  - advice: |
      Set maxmemory to about 60 % of the limit (75 % where nothing is saved), or raise the limit:
        redis-cli -u redis://{node} CONFIG SET maxmemory BYTES
        redis-cli -u redis://{node} CONFIG REWRITE
tests:
  - name: both are one gigabyte
    given:
      host_process: [{ node: "h:9001", cgroup_limit_bytes: 1073741824 }]
      memory: [{ node: "h:9001", limit_bytes: 1073741824, used_bytes: 5 }]
    expect: [{ node: "h:9001", limit_bytes: 1073741824 }]
  - name: room enough, no maxmemory, no limit
    given:
      host_process: [{ node: "h:9001", cgroup_limit_bytes: 2000 }, { node: "h:9002", cgroup_limit_bytes: 2000 }, { node: "h:9003" }]
      memory: [{ node: "h:9001", limit_bytes: 1000 }, { node: "h:9002", limit_bytes: 0 }, { node: "h:9003", limit_bytes: 1000 }]
    expect: []
