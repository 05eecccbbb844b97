title: A server has hit a system limit
severity: error
applies: ">=3.0"
key: [node, what]
subjects: [node]
sql: |
  WITH failure AS (
    -- What the system answered, where it still matters.
    SELECT e.node AS node, e.text AS text, e.file AS file, e.kind AS kind FROM log_event AS e
    LEFT JOIN persistence AS s ON s.node = e.node
    WHERE e.since_start IS NOT 0 AND e.kind IN ('fork-failed', 'save-failed', 'aof-write-failed', 'aof-rewrite-failed', 'sync-failed')
      AND ('err' IN (COALESCE(s.save_status, ''), COALESCE(s.aof_write_status, ''), COALESCE(s.aof_rewrite_status, '')) OR e.age_seconds < 600)
  ),
  hit AS (
    SELECT p.node AS node, CASE WHEN p.tasks >= p.task_limit - 1 THEN p.task_limit ELSE p.process_limit END AS amount,
      CASE WHEN p.tasks >= p.task_limit - 1 THEN 'tasks in its cgroup (TasksMax, pids.max)' ELSE 'processes of its user (ulimit -u)' END AS what,
      'it can''t fork, so it can''t save' AS effect, f.file AS source, f.text AS text,
      CASE WHEN p.tasks >= p.task_limit - 1 THEN 'Raise it: TasksMax=infinity in the service file, --pids-limit of the container.'
        ELSE 'Raise it: LimitNPROC=65535 in the service file, or nproc in /etc/security/limits.conf.' END AS remedy,
      CASE WHEN p.tasks >= p.task_limit - 1 THEN NULL ELSE 'prlimit --pid ' || p.pid || ' --nproc=65535:65535' END AS command
    FROM host_process AS p
    JOIN failure AS f ON f.node = p.node AND f.kind = 'fork-failed' AND f.text LIKE '%temporarily unavailable%'
    WHERE COALESCE(p.process_limit, p.task_limit) IS NOT NULL
    UNION ALL
    SELECT p.node, p.file_size_limit, 'bytes in one file (ulimit -f)', 'its saves fail at that size', f.file, f.text,
      'Raise it: LimitFSIZE=infinity in the service file, or fsize in /etc/security/limits.conf.',
      'prlimit --pid ' || p.pid || ' --fsize=unlimited:unlimited'
    FROM host_process AS p
    JOIN failure AS f ON f.node = p.node AND (f.text LIKE '%too large%' OR f.text LIKE '%signal 25%' OR f.text LIKE 'Short write%')
    WHERE p.file_size_limit IS NOT NULL
    UNION ALL
    SELECT p.node, p.address_limit, 'bytes of address space (ulimit -v)', 'it can''t allocate memory for a save', f.file, f.text,
      'Raise it: LimitAS=infinity in the service file, or as in /etc/security/limits.conf.',
      'prlimit --pid ' || p.pid || ' --as=unlimited:unlimited'
    FROM host_process AS p
    JOIN failure AS f ON f.node = p.node AND f.text LIKE '%cannot allocate memory%'
    WHERE p.address_limit IS NOT NULL
    UNION ALL
    SELECT p.node, p.processor_limit, 'percent of one CPU (CPUQuota, cpu.max)', 'it is repeatedly throttled until its next time slice',
      'cpu.stat of its cgroup', 'it was throttled in ' || p.throttled_percent || ' % of the periods',
      'Raise it: CPUQuota= in the service file, --cpus of the container, limits.cpu of the pod.', NULL
    FROM host_process AS p
    WHERE p.processor_limit < 100 AND p.throttled_percent >= 10
    UNION ALL
    SELECT MIN(p.node), h.tracked_connections_most, 'connections tracked by its firewall (nf_conntrack_max)', 'packets of new ones are dropped',
      'nf_conntrack_count', h.tracked_connections || ' now', 'Raise it, and persist it in /etc/sysctl.d.', 'sysctl -w net.netfilter.nf_conntrack_max=1048576'
    FROM host AS h JOIN host_process AS p ON p.machine = h.machine
    WHERE h.tracked_connections * 20 > h.tracked_connections_most * 19
    GROUP BY h.machine
    UNION ALL
    SELECT c.origin, h.local_ports, 'ports for outgoing connections (ip_local_port_range)',
      CASE WHEN k.idle * 2 > h.local_ports THEN 'a client there leaks connections and has used them up (ss -tnp names it)'
        ELSE 'it can''t connect to others' END, c.source, c.text,
      'Widen the range, and persist it in /etc/sysctl.d.', 'sysctl -w net.ipv4.ip_local_port_range="32768 60999"'
    FROM broken_contact AS c
    JOIN host_process AS p ON p.node = c.origin
    JOIN host AS h ON h.machine = p.machine
    LEFT JOIN (SELECT l.host AS host, SUM(l.idle_seconds > 0) AS idle FROM client AS l GROUP BY l.host) AS k ON c.origin LIKE k.host || ':%'
    WHERE c.text LIKE '%assign requested address%'
    GROUP BY c.origin
  )
  SELECT x.node AS node, p.machine AS machine, x.amount AS amount, x.what AS what, x.effect AS effect, x.source AS source, x.text AS text,
    x.remedy AS remedy, x.command AS command
  FROM hit AS x
  JOIN host_process AS p ON p.node = x.node
  GROUP BY x.node, x.what
message: "{machine} allows {node:node} only {amount:number} {what}: {effect}"
impact: "the affected operations keep failing or waiting"
explain: |
  A server that exceeds a system limit gets an error, which it logs without explanation:
  "fork: Resource temporarily unavailable" is a process limit, "File too large" a file size limit. Limits come from the service file,
  /etc/security/limits.conf, the container and the kernel; those of a process are in /proc/PID/limits.
explains:
  - persistence/rdb-save-failing
  - persistence/aof-rewrite-failing
  - persistence/aof-write-failing
  - persistence/last-save-too-old
  - replication/replication-link-down
  - replication/sync-breaks-off
  - replication/full-sync-loop
  - replication/link-flapping
  - replication/replica-lagging
  - topology/node-slow
  - topology/node-unresponsive
  - topology/node-comes-and-goes
  - network/peer-link-broken
  - network/bus-way-out-blocked
  - network/packet-loss
  - network/link-flapping
  - clients/commands-refused
  - host/machine-differs
  - host/main-thread-waits
  - network/large-packets-lost
evidence:
  - { source: "{source}", text: "{text}" }
  - { source: "{machine}", text: "{amount:number} {what}" }
falsepositives:
  - "The limit was raised since, and nobody has saved yet."
references:
  - "https://man7.org/linux/man-pages/man2/getrlimit.2.html"
fix:
  - advice: |
      {remedy}
  - advice: |
      Until the next restart, as root on {machine}:
        {command}
tests:
  - name: a limit of processes
    given:
      host_process: [{ node: "h:1", machine: m, pid: 7, process_limit: 5 }]
      persistence: [{ node: "h:1", save_status: err }]
      log_event: [{ node: "h:1", file: /l, kind: fork-failed, since_start: 1, text: "Can't save in background: fork: Resource temporarily unavailable" }]
    expect: [{ node: "h:1", amount: 5, what: processes of its user (ulimit -u) }]
  - name: a container with few tasks
    given:
      host_process: [{ node: "h:1", machine: m, pid: 7, process_limit: 90000, tasks: 6, task_limit: 6 }]
      persistence: [{ node: "h:1", save_status: err }]
      log_event: [{ node: "h:1", file: /l, kind: fork-failed, text: "fork: Resource temporarily unavailable" }]
    expect: [{ amount: 6 }]
  - name: a twentieth of a processor, and a firewall that keeps track of no more
    given:
      host_process: [{ node: "h:1", machine: m, pid: 7, processor_limit: 5, throttled_percent: 80 }]
      host: [{ machine: m, tracked_connections: 1000, tracked_connections_most: 1000 }]
    expect: [{ amount: 5 }, { amount: 1000 }]
  - name: limits that nobody reaches, and saves that fail for other reasons
    given:
      host_process: [{ node: "h:1", machine: m, pid: 7, process_limit: 90000, tasks: 6, task_limit: 600, processor_limit: 50, throttled_percent: 0, file_size_limit: 9 }]
      host: [{ machine: m, tracked_connections: 10, tracked_connections_most: 1000 }]
      persistence: [{ node: "h:1", save_status: err }]
      log_event: [{ node: "h:1", file: /l, kind: save-failed, text: "Failed opening the temp RDB file: No such file or directory" }]
    expect: []
