title: The open file limit of a node is too low
severity: warning
basis: observation
key: [node]
subjects: [node]
sql: |
  SELECT p.node AS node, p.file_limit AS file_limit, p.open_files AS open_files,
    CAST(c.value AS INTEGER) AS max_clients, e.file AS log, e.text AS text,
    MAX(65535, c.value + 32, COALESCE(w.value, 0) + 32, 2 * p.file_limit) AS wanted_files,
    IIF(w.node IS NOT NULL OR e.kind IS NOT NULL AND c.value + 0 < 10000, COALESCE(w.value, 10000), NULL)
      AS clients_lowered
  FROM host_process AS p
  JOIN config AS c ON c.node = p.node AND c.name = 'maxclients' AND c.origin = 'live'
  LEFT JOIN log_event AS e ON e.node = p.node AND e.kind = 'file-limit' AND e.since_start = 1
    AND p.file_limit <= c.value + 32
  -- Without the log, the sign is a maxclients that is below the configured value, and exactly fits the hard limit.
  LEFT JOIN (
    SELECT r.node AS node, COALESCE(g.value, 10000) + 0 AS value FROM runs_from AS r
    LEFT JOIN config AS g ON g.name = 'maxclients' AND g.node = r.node AND g.origin = r.origin WHERE r.read
  ) AS w ON w.node = p.node AND w.value > c.value + 0 AND p.file_limit_hard = c.value + 32
  -- The server reserves 32 file descriptors, and lowers maxclients at startup if the open file limit is too low.
  WHERE p.file_limit < CAST(c.value AS INTEGER) + 32 OR e.kind IS NOT NULL OR w.node IS NOT NULL
    OR p.open_files * 10 > p.file_limit * 9
message: >-
  The open file limit of {node:node} is only {file_limit:number} ({open_files:number} in use), while maxclients is
  {max_clients:number}
impact: "Connections from clients, replicas and other nodes can be refused before the configured maxclients is reached.
  At startup, the server lowers maxclients to fit the open file limit."
explain: |
  Every connection uses a file descriptor: one per client, one per replica, and two for each other node in the cluster.
  The server tries to raise its limit at startup. If it can't, it lowers maxclients and only logs a warning.
evidence:
  - { source: "/proc/PID/limits of {node:node}", text: "Max open files {file_limit:number}" }
  - { node: node, config: maxclients }
  - { source: "{log}", text: "{text}" }
falsepositives:
  - "The server has lowered maxclients automatically, and the lower value is sufficient."
references:
  - "redis/redis#7401"
fix:
  - advice:
      - text: Raise the open file limit of the running process to its hard limit, and as root beyond it.
        if: not in container
        shell: prlimit --pid {node.pid} -n -o HARD --noheadings --raw | xargs -I% prlimit --pid {node.pid} --nofile=%:%
      - shell: prlimit --pid {node.pid} --nofile={wanted_files}
      - text: Raise maxclients too, because the server lowered it at startup to fit the old open file limit.
        if: [not in container, clients_lowered]
        run: CONFIG SET maxclients {clients_lowered}
      - text: To keep the limit after a restart, set LimitNOFILE={wanted_files} in the systemd unit, or nofile in
          /etc/security/limits.conf if there is no unit.
        if: not in container
      - text: Raise nofile under ulimits of the container, and recreate the container.
        if: in docker
      - text: Raise the nofile limit in the container runtime of the Kubernetes node.
        if: in kubernetes
cases:
  reported:
    basis: observation
    sql: |
      SELECT r.node AS node, r.source AS source, r.text AS text
      FROM reported_fault AS r WHERE r.kind = 'file-limit'
    message: "The open file limit of {node:node} is too low for its maxclients setting"
    evidence: [{ source: "{source}", text: "{text}" }]
    fix:
      - advice:
          - text: Raise the open file limit to at least maxclients plus 32, with LimitNOFILE in the systemd unit or
              ulimits in the Compose file. The limit applies from the next start.
            if: not in container
          - text: Raise nofile under ulimits of the container, and recreate the container.
            if: in docker
          - text: Raise the nofile limit in the container runtime of the Kubernetes node.
            if: in kubernetes
