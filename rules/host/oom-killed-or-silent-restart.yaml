title: The kernel ran out of memory and killed processes
severity: error
applies: ">=3.0"
key: [node]
subjects: [node]
sql: |
  WITH eldest AS (
    SELECT q.machine AS machine, MAX(q.started_seconds) AS seconds FROM host_process AS q GROUP BY q.machine
  )
  SELECT p.node AS node, p.machine AS machine, p.cgroup_limit_bytes AS limit_bytes, p.started_seconds AS started_seconds,
    CASE WHEN p.cgroup_oom_kills > 0 AND p.cgroup_limit_bytes IS NOT NULL THEN p.cgroup_oom_kills ELSE h.oom_kills END AS kills,
    CASE WHEN p.cgroup_oom_kills > 0 AND p.cgroup_limit_bytes IS NOT NULL THEN 'in its cgroup'
      ELSE 'on this machine, and the node was started later than its neighbours' END AS place
  FROM host_process AS p
  JOIN eldest AS e ON e.machine = p.machine
  LEFT JOIN host AS h ON h.machine = p.machine
  WHERE (p.cgroup_oom_kills > 0 AND p.cgroup_limit_bytes IS NOT NULL)
    -- A restart that nobody ordered: the neighbours have been running for an hour longer.
    OR (h.oom_kills > 0 AND e.seconds - p.started_seconds > 3600 AND h.uptime_seconds - p.started_seconds > 3600)
message: "{node:node} has run for {started_seconds:duration}; the kernel has killed {kills:plural(process)} {place}"
impact: "a server that is killed loses what it had not written yet, and without persistence comes back empty, which empties its replicas"
explain: |
  When memory runs out on the machine or in the container or service that a server runs in, the kernel kills a process,
  usually the largest, which is the server, and usually during a save, when fork needs extra memory. A supervisor restarts it
  at once, so that all anybody sees is a short gap and a small uptime.
  maxmemory must leave room below the limit for buffers, fragmentation and the copies made during a save.
explains: [host/recent-restarts, host/restart-loop]
evidence:
  - { source: "{machine} memory.events or /proc/vmstat", text: "oom_kill {kills}" }
  - { source: "limit of its control group", text: "{limit_bytes:bytes}" }
  - { node: node, info: uptime_in_seconds }
falsepositives:
  - "Another program in the same group or on the same machine was killed."
  - "All nodes on the machine have the same uptime: then none of them was killed."
references:
  - "redis/redis#11902"
fix:
  - advice: |
      See what was killed, then lower maxmemory to about 60 % of the memory, or get more:
        journalctl -k | grep -i "killed process"
        redis-cli -u redis://{node} CONFIG SET maxmemory BYTES
        redis-cli -u redis://{node} CONFIG REWRITE
tests:
  - name: killed twice
    given: { host_process: [{ node: "h:9001", machine: m, cgroup_oom_kills: 2, cgroup_limit_bytes: 1000000000 }] }
    expect: [{ node: "h:9001", kills: 2 }]
  - name: never killed, or in no group with a limit
    given:
      host_process:
        - { node: "h:9001", machine: m, cgroup_oom_kills: 0, cgroup_limit_bytes: 1000000000 }
        - { node: "h:9002", machine: m, cgroup_oom_kills: 3 }
    expect: []
  - name: killed on a machine without limits, and started again
    given:
      host: [{ machine: m, oom_kills: 1, uptime_seconds: 900000 }]
      host_process:
        - { node: "h:9001", machine: m, started_seconds: 600 }
        - { node: "h:9002", machine: m, started_seconds: 800000 }
    expect: [{ node: "h:9001", kills: 1 }]
  - name: something was killed, but all nodes have run equally long
    given:
      host: [{ machine: m, oom_kills: 1, uptime_seconds: 900000 }]
      host_process:
        - { node: "h:9001", machine: m, started_seconds: 800000 }
        - { node: "h:9002", machine: m, started_seconds: 800000 }
    expect: []
