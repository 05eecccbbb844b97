title: The OOM killer terminated a server
severity: critical
basis: observation
data_loss: true
fix_kind: repair
blocks: [promotion]
key: [node]
subjects: [node]
sql: |
  SELECT s.node AS node, s.machine AS machine, k.pid AS pid, k.source AS source, k.text AS text,
    IIF(k.text LIKE '%memory cgroup%', 'cgroup', 'machine') AS why
  FROM stopped_server AS s
  JOIN kernel_kill AS k ON k.node = s.node
  -- Skip servers that logged a reason for their exit, because the OOM killer gives a server no chance to log.
  WHERE NOT EXISTS (
    SELECT 1 FROM log_event AS e
    WHERE e.node = s.node AND e.since_start = 1 AND e.kind IN (
      'stopped', 'aof-corrupt', 'rdb-corrupt', 'nodes-conf-corrupt', 'nodes-conf-in-use', 'port-in-use', 'crash')
  )
  GROUP BY s.node
message: The OOM killer on host "{machine}" killed {node:node}
cause: "{why}"
impact: "The node is down until it is restarted, and may be killed again unless the memory shortage is fixed."
words:
  bound: { limit: "the container reached its memory limit of {limit_bytes:bytes}", none: "" }
  why:
    cgroup: its systemd unit or container (cgroup) reached its memory limit
    machine: the host ran out of memory
  place:
    cgroup: in its cgroup
    machine: on its host
explain: |
  When memory runs out on the host or in the server's cgroup, the kernel kills a process, usually the largest, and often
  during a save. The server's log ends abruptly; only the kernel logs the reason. If a supervisor restarts the server at
  once, the only sign is a short uptime. maxmemory must leave room below the limit for buffers, fragmentation and the
  copy-on-write pages during a save.
breaks: [process]
explains: [topology/failover-stuck, topology/master-majority-lost, host/restart-loop]
evidence:
  - { source: "{machine} {source}", text: "{text}" }
  - { node: node, config: maxmemory }
falsepositives:
  - "The server has since been restarted, and exited for another reason."
  - "If the server is running, the kernel may have killed another process in its cgroup or on its host."
references:
  - "https://docs.kernel.org/admin-guide/mm/concepts.html"
  - "redis/redis#11902"
fix:
  - title: "start the server the same way as before"
    risk: disruptive
    procedure: recover-nodes
  - advice:
      - text: Raise the memory limit of the server's unit or container.
        if: why = cgroup
      - text: Free or add memory on the host.
        if: why = machine
      - text: Start the server with a maxmemory that is larger than the dataset and at most 60% of the available memory.
        server: start
cases:
  restarted:
    blocks: []
    title: The OOM killer has terminated processes on a node's host
    severity: warning
    basis: inference
    rests_on: a counter of kills and the uptime of the server
    sql: |
      WITH process AS (
        SELECT p.*, p.cgroup_oom_kills > 0 AND p.cgroup_limit_bytes IS NOT NULL AS in_cgroup,
          MAX(p.started_seconds) OVER (PARTITION BY p.machine) AS oldest_seconds
        FROM host_process AS p
      )
      SELECT p.node AS node, p.machine AS machine, p.cgroup_limit_bytes AS limit_bytes,
        p.started_seconds AS started_seconds, IIF(p.in_cgroup, p.cgroup_oom_kills, h.oom_kills) AS kills,
        IIF(p.in_cgroup, 'cgroup', 'machine') AS place,
        (SELECT p.cgroup_limit_bytes * 6 / 10 FROM memory AS m
          WHERE m.node = p.node AND m.peak_bytes * 2 < p.cgroup_limit_bytes
            AND m.limit_bytes NOT BETWEEN 1 AND p.cgroup_limit_bytes * 6 / 10) AS new_maxmemory
      FROM process AS p
      LEFT JOIN host AS h ON h.machine = p.machine
      -- The host's count of OOM kills does not show which process was killed.
      -- A likely victim is a server that started over an hour later than another server on the host.
      WHERE p.in_cgroup OR h.oom_kills > 0 AND p.started_seconds < MIN(86400, p.oldest_seconds - 3600)
    message: "{node:node} started {started_seconds:duration} ago, and the OOM killer has killed {kills:plural(process)}
      {place} at an unknown time"
    impact: If the victim was this server, it lost its unsaved writes. If it was a child process, a save failed.
    evidence:
      - { source: "{machine} memory.events or /proc/vmstat", text: "oom_kill {kills}" }
      - { source: "cgroup memory limit", text: "{limit_bytes:bytes}" }
      - { node: node, info: uptime_in_seconds }
    fix:
      - advice:
          - text: As root, check which process the kernel killed.
            shell: dmesg -T | grep -i 'killed process'
            where: host
            read_only: true
          - text: Set maxmemory to 60% of the current memory limit, which leaves room for buffers and saves.
            set: maxmemory {new_maxmemory}
          - text: Give the server more memory. Neither the dataset nor maxmemory should exceed 60% of that memory.
            if: not new_maxmemory
    breaks: []
    explains: [host/restart-loop]
  container:
    blocks: [promotion, start]
    title: A container ran out of memory, and its server was killed
    basis: observation
    sql: |
      SELECT p.node AS node, p.pod AS pod, p.memory_limit AS limit_bytes, p.restarts AS restarts,
        p.age_seconds AS age_seconds, IIF(p.memory_limit IS NULL, 'none', 'limit') AS bound,
        IIF(p.state <> 'running' OR p.age_seconds < 600, NULL, 'warning') AS severity,
        (SELECT p.memory_limit * 6 / 10 FROM memory AS m
          WHERE m.node = p.node AND m.peak_bytes * 2 < p.memory_limit
            AND m.limit_bytes NOT BETWEEN 1 AND p.memory_limit * 6 / 10) AS new_maxmemory,
        p.age_seconds AS last_seconds, p.state = 'running' AND p.age_seconds >= 600 AS is_over
      FROM pod AS p
      WHERE p.reason = 'OOMKilled' AND (p.state <> 'running' OR COALESCE(p.age_seconds, 0) < 86400)
    message: "The server in {pod} was OOM-killed"
    cause: "{bound}"
    impact: "The server lost its unsaved writes, and may be killed again unless the memory shortage is fixed."
    evidence:
      - { source: "status of {pod}", text: "OOMKilled, {restarts:plural(restart)}" }
      - { source: "status of {pod}", text: "last exited {age_seconds:duration} ago" }
      - { node: node, config: maxmemory }
    breaks: [startup, process]
    explains: [topology/failover-stuck, topology/master-majority-lost, host/restart-loop, host/recent-restarts]
    fix:
      - advice:
          - text: Keep the dataset and maxmemory within 60% of the container's memory limit. Raise the limit if the
              dataset needs more.
          - text: Set maxmemory to 60% of the current memory limit, which leaves room for buffers and saves.
            set: maxmemory {new_maxmemory}
