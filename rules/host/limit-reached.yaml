title: A server has hit a system limit
severity: error
basis: observation
blocks: [promotion]
key: [node, resource]
subjects: [node]
tables:
  # rcdoctor, health checks and exporters send these commands, so the commands do not count as application load.
  monitoring:
    columns: [command]
    rows: [[acl], [auth], [client], [cluster], [command], [commandlog], [config], [function], [hello], [info],
      [latency], [memory], [module], [object], [pttl], [role], [scan], [sentinel], [slowlog], [time], [type], [xinfo]]
sql: |
  WITH failure AS (
    SELECT e.node AS node, e.text AS text, e.file AS file, s.aof_rewrite_status = 'err' AS rewrite_failed, CASE
      WHEN e.kind = 'fork-failed' AND e.text LIKE '%temporarily unavailable%'
        THEN IIF(p.tasks >= p.task_limit - 1, 'tasks', 'processes')
      WHEN e.text LIKE '%too large%' OR e.text LIKE '%signal 25%' OR e.text LIKE 'Short write%' THEN 'file_size'
      END AS resource
    FROM log_event AS e
    JOIN host_process AS p ON p.node = e.node
    LEFT JOIN persistence AS s ON s.node = e.node
    WHERE e.kind IN ('fork-failed', 'save-failed', 'aof-write-failed', 'aof-rewrite-failed', 'sync-failed')
      AND e.since_start IS NOT 0
      AND ('err' IN (s.save_status, s.aof_write_status, s.aof_rewrite_status) OR e.age_seconds < 600)
  )
  SELECT p.node AS node, p.machine AS machine, p.pid AS pid, f.file AS source, f.text AS text,
    f.resource AS resource, NULLIF(f.resource, 'tasks') AS "case", f.rewrite_failed AS rewrite_failed,
    CASE f.resource WHEN 'tasks' THEN p.task_limit WHEN 'processes' THEN p.process_limit
      WHEN 'file_size' THEN p.file_size_limit END AS amount
  FROM failure AS f
  JOIN host_process AS p ON p.node = f.node
  WHERE amount IS NOT NULL
  GROUP BY p.node, f.resource
message: "{node:node} is limited to {amount:number} {resource}"
impact: "The server stalls or reports errors whenever it reaches this limit."
words:
  resource:
    tasks: "tasks in its cgroup (TasksMax, pids.max), so it can't fork to save"
    processes: "processes per user (ulimit -u), so it can't fork to save"
    file_size: "bytes per file (ulimit -f), so saves fail at that size"
    cpu: "percent of one CPU (CPUQuota, cpu.max) and is being throttled"
    conntrack: "tracked connections (nf_conntrack_max) and has used over 99% of them, so new connections may fail"
    ports: "ports for outgoing connections (ip_local_port_range), so it can't connect to other nodes"
explain: |
  A server that exceeds a system limit gets an error, which it logs without explanation: "fork: Resource temporarily
  unavailable" indicates a process limit, and "File too large" indicates a file size limit. Limits come from the service
  file, /etc/security/limits.conf, the container and the kernel. The limits of a process are in /proc/PID/limits.
breaks: [disk]
explains: [clients/commands-refused]
evidence:
  - { source: "{source}", text: "{text}" }
falsepositives:
  - "The limit has been raised, but no save has run since."
references:
  - "https://man7.org/linux/man-pages/man2/getrlimit.2.html"
fix:
  - advice:
      - text: Set TasksMax=infinity in the server's systemd unit, and reload systemd.
        if: not in container
      - text: Raise pids_limit of the container.
        if: in docker
      - text: Raise podPidsLimit of the kubelet.
        if: in kubernetes
      - text: Then save the dataset to clear the failed-save status.
        run: BGSAVE
cases:
  processes:
    fix:
      - advice:
          - text: As root, raise the limit of the running process. To persist the change, set LimitNPROC=65535 in the
              server's systemd unit.
            if: not in container
            shell: prlimit --pid {pid} --nproc=65535:65535
          - text: Raise the ulimit "nproc" in the container's settings or in the container runtime. If the server is a
              master, fail over before you recreate the container, because the newest data is not on disk.
            if: in container
          - text: Then save the dataset to clear the failed-save status.
            run: BGSAVE
  file_size:
    fix:
      - advice:
          - text: Raise the limit of the running process to its hard limit, and as root beyond it. To persist the
              change, set LimitFSIZE=infinity in the server's systemd unit.
            if: not in container
            shell: prlimit --pid {pid} -f -o HARD --noheadings --raw | xargs -I% prlimit --pid {pid} --fsize=%:%
          - shell: prlimit --pid {pid} --fsize=unlimited:unlimited
          - text: Raise the ulimit "fsize" in the container's settings or in the container runtime. If the server is a
              master, fail over before you recreate the container, because the newest data is not on disk.
            if: in container
          - text: Then save the dataset to clear the failed-save status.
            run: BGSAVE
          - text: If an AOF rewrite has failed, repeat it.
            if: rewrite_failed
            run: BGREWRITEAOF
  cpu:
    basis: observation
    breaks: [speed, execution]
    explains: [host/machine-differs]
    may_cause: [network]
    sql: |
      WITH quota AS (
        SELECT n.node AS node, COALESCE(p.machine, c.pod) AS machine, n.uptime_seconds AS uptime_seconds,
          COALESCE(p.processor_limit, c.processor_limit) AS amount, p.throttled_percent AS throttled,
          -- Estimate the CPU time spent on clients: the duration of their commands, plus 25 µs of I/O per command.
          (SELECT (MIN(TOTAL(s.duration_us), COALESCE(i.value + 0, 1e18)) + TOTAL(s.calls) * 25) / 1e6
            FROM command_stat AS s WHERE s.node = n.node
              AND NOT EXISTS (SELECT 1 FROM monitoring AS m WHERE s.command || '|' GLOB m.command || '|*')) AS seconds,
          (SELECT SUM(r.per_second) * 100 FROM rate AS r
            WHERE r.node = n.node AND r.name IN ('used_cpu_sys', 'used_cpu_user') AND r.window_ms >= 1000) AS used,
          (SELECT r.per_second / 1e4 FROM rate AS r
            WHERE r.node = n.node AND r.name = 'eventloop_duration_sum') AS busy,
          n.node IN (
            SELECT r.node FROM rate AS r
            WHERE r.name = 'total_commands_processed' AND MIN(r.difference, r.per_second) > 100
            UNION ALL
            SELECT l.node FROM client AS l
            WHERE l.own IS NOT 1 AND l.idle_seconds < 60
              -- Ignore the commands that replicas and Sentinels send even when no application is active.
              AND l.command NOT IN ('ping', 'replconf', 'publish', 'subscribe')
              AND NOT EXISTS (SELECT 1 FROM monitoring AS m WHERE l.command || '|' GLOB m.command || '|*')) AS in_use
        FROM node AS n
        LEFT JOIN host_process AS p ON p.node = n.node
        LEFT JOIN pod AS c ON c.node = n.node
        LEFT JOIN info AS i ON i.node = n.node AND i.field = 'eventloop_duration_cmd_sum'
        WHERE amount < 100
      ),
      reached AS (
        SELECT q.node AS node, q.machine AS machine, q.amount AS amount, q.in_use AS in_use,
          -- Startup alone can cause throttling, so ignore throttling if clients used under 5% of the CPU quota.
          IIF(q.throttled >= 10 AND q.seconds * 20 >= q.uptime_seconds * q.amount / 100.0, q.throttled, NULL)
            AS percent,
          -- Health checks share the CPU quota, so a server that uses only half of the quota can be throttled.
          IIF(q.in_use AND q.seconds > 0.1 AND q.used >= q.amount * IIF(q.busy > q.used + 25, 0.5, 0.85),
            MIN(100, CAST(q.used * 100 / q.amount AS INTEGER)), NULL) AS used
        FROM quota AS q
      )
      SELECT r.node AS node, r.machine AS machine, 'cpu' AS resource, r.amount AS amount, r.percent AS percent,
        r.used AS used, CASE WHEN r.percent IS NULL THEN 'cpu_now' WHEN r.in_use THEN 'cpu' ELSE 'cpu_earlier' END
          AS "case", COALESCE(r.used, r.percent) AS share_percent
      FROM reached AS r WHERE COALESCE(r.percent, r.used) IS NOT NULL
    optional: [command_stat, rate, client, info]
    evidence: &throttling
      - source: cpu.stat of its cgroup
        text: "throttled in {percent}% of CPU periods, excluding probes and scans"
      - { source: "{node:node} INFO cpu", text: "currently using {used}% of the CPU limit" }
    fix: &raise
      - advice:
          - text: Raise CPUQuota in the server's systemd unit to at least 100%, and reload systemd.
            if: not in container
          - text: Raise the CPU limit of the container to at least one CPU (cpus in Docker, limits.cpu in Kubernetes).
            if: in container
  # This case measures the current CPU usage, because the throttling counters of a cgroup are cumulative and cannot be
  # read without a shell.
  cpu_now:
    confirm: 2s
    evidence: *throttling
    fix: *raise
  cpu_earlier:
    blocks: []
    severity: warning
    message: "{node:node} is limited to {amount:number}% of one CPU and was throttled under earlier load"
    impact: "Clients are not affected now, but requests will be delayed when the load returns."
    evidence: *throttling
    fix: *raise
  conntrack:
    basis: observation
    breaks: [network]
    explains: [host/machine-differs, network/large-packets-lost]
    sql: |
      SELECT MIN(p.node) AS node, h.machine AS machine, 'conntrack' AS resource,
        h.tracked_connections_max AS amount, h.tracked_connections AS tracked,
        MAX(h.tracked_connections_max * 2, 1048576) AS wanted
      FROM host AS h
      JOIN host_process AS p ON p.machine = h.machine
      WHERE h.tracked_connections * 100 > h.tracked_connections_max * 99
      GROUP BY h.machine
    evidence: [{ source: nf_conntrack_count, text: "{tracked} now" }]
    fix:
      - advice:
          - text: As root, raise the limit of tracked connections.
            shell: sysctl -w net.netfilter.nf_conntrack_max={wanted}
            where: host
          - if: not in container
            shell: echo net.netfilter.nf_conntrack_max={wanted} > /etc/sysctl.d/99-redis-conntrack.conf
            where: host
  ports:
    basis: observation
    breaks: [network]
    explains: [host/machine-differs, network/large-packets-lost]
    sql: |
      WITH idle AS (SELECT l.host AS host, SUM(l.idle_seconds > 0) AS connections FROM client AS l GROUP BY l.host)
      SELECT c.origin AS node, h.machine AS machine, 'ports' AS resource, h.local_ports AS amount,
        -- The default ip_local_port_range of Linux contains 28,232 ports.
        h.local_ports < 28232 AS narrow,
        c.source AS source, c.text AS text, IIF(k.connections * 2 > h.local_ports, 'ports_leaked', 'ports') AS "case"
      FROM broken_connection AS c
      JOIN host_process AS p ON p.node = c.origin
      JOIN host AS h ON h.machine = p.machine
      LEFT JOIN idle AS k ON c.origin LIKE k.host || ':%'
      WHERE c.text LIKE '%assign requested address%'
      GROUP BY c.origin
    fix:
      - advice:
          - text: As root, widen the port range.
            if: [not in container, narrow]
            shell: sysctl -w net.ipv4.ip_local_port_range='32768 60999'
            where: host
          - shell: echo net.ipv4.ip_local_port_range='32768 60999' > /etc/sysctl.d/99-redis-ports.conf
            where: host
          - text: Widen net.ipv4.ip_local_port_range in the sysctls of the container or pod.
            if: [in container, narrow]
          - text: As root, find the client that uses up the ports, and make it reuse its connections.
            if: not narrow
            shell: ss -tanp
            read_only: true
  ports_leaked:
    message: "{node:node} can't open connections, because a client on host \"{machine}\" leaks connections and has used
      all {amount:number} local ports (ip_local_port_range). Use ss -tnp to find the client"
    fix:
      - advice:
          - text: As root, find the client that holds the connections. Restart that client, and make it close or reuse
              its connections.
            shell: ss -tnp | grep -o 'pid=[0-9]*' | sort | uniq -c | sort -n | tail
            read_only: true
