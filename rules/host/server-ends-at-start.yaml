title: A server exits on startup
severity: critical
basis: observation
fix_kind: repair
blocks: [start]
key: [node]
subjects: [node]
optional: [stopped_server, server_log]
sql: |
  WITH ready AS (SELECT y.node AS node FROM log_event AS y WHERE y.kind = 'ready' AND y.since_start = 1),
  -- Select the last log line that gives a reason for the exit. If no line gives a reason, use the log's last line.
  logged AS (
    SELECT e.node AS node, e.file AS file, e.kind AS kind, e.text AS text, e.node IN (SELECT node FROM ready) AS ran,
      MAX((e.kind <> 'last-word') * 1000000000 + COALESCE(e.line, 0)) AS place
    FROM log_event AS e
    WHERE e.since_start = 1
      AND (e.kind IN ('port-in-use', 'listen-failed', 'port-too-high', 'config-file-error', 'refused-directive',
          'module-error', 'nodes-conf-in-use', 'nodes-conf-unwritable', 'disk-full', 'acl-error',
          'rdb-version-too-new', 'last-word')
        OR e.kind IN ('rdb-corrupt', 'aof-corrupt') AND e.text LIKE '%permission denied%'
        -- host/server-crashed reports later crashes, and all crashes of a server that refuses connections.
        OR e.kind IN ('crash', 'out-of-memory') AND NOT ran
          AND e.node NOT IN (SELECT o.node FROM node AS o WHERE o.state = 'refused'))
    GROUP BY e.node
  ),
  dead AS (
    SELECT e.node AS node FROM logged AS e UNION SELECT s.node FROM stopped_server AS s WHERE s.taken_by IS NOT NULL
  )
  SELECT d.node AS node, COALESCE(s.machine, 'not_known') AS machine, COALESCE(a.text, e.text) AS text,
    COALESCE(e.file, s.log_file, 'FILE') AS file, COALESCE(e.kind, 'port-in-use') AS kind,
    s.taken_by AS program, s.taken_pid AS pid, s.taken_port AS port, s.config_file AS config_file,
    n.port || ',' || COALESCE(n.bus_port, n.port + 10000) AS ports,
    CASE WHEN s.taken_for IS NOT NULL THEN 'port_used_by_connection' WHEN s.taken_by IS NOT NULL THEN 'port_used'
      WHEN e.text LIKE '%assign requested address%' THEN 'address_missing'
      WHEN e.text LIKE '%unix socket%' THEN 'unixsocket' WHEN e.text LIKE '%Background Jobs%' THEN 'no_threads'
      WHEN e.text LIKE '%resolve instance hostname%' THEN 'host_name'
      WHEN e.kind IN ('rdb-corrupt', 'aof-corrupt') THEN 'file_permissions'
      WHEN e.ran AND e.kind IN ('nodes-conf-unwritable', 'disk-full', 'last-word') THEN 'while_running' END AS "case"
  FROM dead AS d
  LEFT JOIN logged AS e ON e.node = d.node
  LEFT JOIN stopped_server AS s ON s.node = d.node
  LEFT JOIN node AS n ON n.node = d.node
  LEFT JOIN collection AS r ON r.node = d.node AND r.collector = 'connect' AND r.status = 'not_asked'
  LEFT JOIN log_event AS a ON a.node = e.node AND a.since_start = 1 AND a.kind = 'assertion' AND e.kind = 'crash'
  -- In an offline scan, another rule already reports an unwritable nodes.conf.
  WHERE s.node IS NOT NULL OR r.node IS NOT NULL AND e.kind <> 'nodes-conf-unwritable'
    AND (NOT e.ran OR e.kind = 'last-word')
    -- Skip unrecognized errors in a pasted log, because a separate query below reports them.
    AND ("case" IS NOT NULL OR d.node NOT IN (SELECT l.node FROM server_log AS l, run WHERE run.kind = 'pasted'))
message: '{node:node} is not running, and its last start failed with the log message "{text}"'
impact: "The next start will fail too, unless the cause has been fixed."
words:
  machine: { not_known: its host }
explain: |
  A server that can't bind its port, open its files or allocate memory logs the reason and exits. Under systemd,
  messages written before the log file is opened appear in the unit's journal.
symptom_of: [startup]
breaks: [process]
explains: [host/server-not-started, topology/failover-stuck]
evidence:
  - { source: "{machine} {file}", text: "{text}" }
falsepositives:
  - "The cause has been fixed, but the server has not been started since."
references:
  - "src/server.c (initServer)"
fix:
  - advice: &steps
      - text: Read the end of the log, and correct the error that it reports.
        server: log
      - text: Then start the server.
        server: start
cases:
  port_used:
    message: "{node:node} is not running"
    cause: port {port} is already in use by the process "{program}" (PID {pid})
    fix:
      - advice:
          - text: Stop the process that uses the port, or give that process another port.
          - if: pid
            shell: ps -fp {pid}
            read_only: true
          - text: Then start the server.
            server: start
  port_used_by_connection:
    message: "{node:node} is not running"
    cause: port {port} is already in use by an outgoing connection of the process "{program}" (PID {pid})
    fix:
      - advice:
          - text: As root, reserve the server's ports so that outgoing connections don't use them. Add the setting to
              /etc/sysctl.d as well.
            if: not in container
            shell: sysctl -w net.ipv4.ip_local_reserved_ports={ports},$(sysctl -n net.ipv4.ip_local_reserved_ports)
            where: host
          - text: Add {ports} to net.ipv4.ip_local_reserved_ports in the sysctls of the container or pod.
            if: in container
          - text: Restart the process that uses the server's port for an outgoing connection, then start the server.
            server: start
  address_missing:
    message: "{node:node} is not running"
    cause: "a bind address did not exist on the host at startup. The server logged \"{text}\""
    fix:
      - advice:
          - text: Check that the host has the bind address now. To wait for the address at boot, add
              network-online.target to After= and Wants= in the server's systemd unit.
            if: not in container
            shell: ip -br address
            where: host
            read_only: true
          - text: Bind to all interfaces, because the address of a container changes.
            if: in container
            config: bind 0.0.0.0
          - text: Then start the server.
            server: start
  unixsocket:
    message: "{node:node} is not running"
    cause: "it can't create its Unix socket. The server logged \"{text}\""
    fix:
      - advice:
          - text: Create the directory of the socket, owned by the server's user. A directory in /run also needs
              RuntimeDirectory= in the systemd unit to be recreated at boot.
            if: not in container
            shell: grep '^unixsocket' {node.config_file}
            read_only: true
          - text: Mount a writable volume at the directory of the socket.
            if: in container
          - text: Then start the server.
            server: start
  file_permissions:
    message: "{node:node} is not running"
    cause: "its data file has the wrong owner or permissions. The server logged \"{text}\""
  while_running:
    blocks: []
    message: '{node:node} started successfully but exited later. The last log message is "{text}"'
    fix:
      - { title: "start the server again after the cause is fixed", risk: disruptive, procedure: recover-nodes }
      - advice: *steps
  reported:
    basis: observation
    sql: |
      SELECT r.node AS node, r.source AS source, r.text AS text,
        CASE WHEN r.text LIKE '%Background Jobs%' THEN 'no_threads'
          WHEN r.text LIKE '%resolve instance hostname%' THEN 'host_name' ELSE 'reported' END AS "case"
      FROM reported_fault AS r WHERE r.kind = 'exits'
    message: '{node:node} exited with the log message "{text}"'
    evidence: [{ source: "{source}", text: "{text}" }]
    fix:
      - advice:
          - text: Correct the error that the log reports. If the error concerns a data file, back up that file first.
              The file may come from a newer version than this server can read.
          - text: Then start the server.
            server: start
  # Since 6.2, a Sentinel logs the same error whether resolve-hostnames is disabled or the DNS lookup fails.
  host_name:
    message: '{node:node} exited with the log message "{text}"'
    cause: "resolve-hostnames is not enabled, or the host name does not resolve"
    evidence: [{ source: "{node:node} log", text: "{text}" }]
    fix:
      - advice:
          - text: Allow host names in the Sentinel's config file, or use an IP address.
            config: sentinel resolve-hostnames yes
          - text: If resolve-hostnames is already enabled, make sure that the host name resolves before the Sentinel
              starts. The name of a stopped container or pod usually does not resolve.
  no_threads:
    message: "{node:node} exited because it could not create a thread"
    evidence: [{ source: "{node:node} log", text: "{text}" }]
    fix:
      - advice:
          - text: If the server runs in a container, upgrade the container runtime or use an Alpine image. Old seccomp
              profiles keep newer images from starting threads.
          - text: Otherwise, raise the server's process limit (pids_limit, TasksMax or LimitNPROC).
