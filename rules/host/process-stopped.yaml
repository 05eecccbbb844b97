title: A server process is suspended
severity: error
basis: observation
client_effect: requests_hang
key: [node]
subjects: [node]
tables:
  # A process that waits in one of these kernel functions usually stays blocked until an operator intervenes.
  wait:
    columns: [pattern, how]
    rows:
      - ["*percpu_rwsem_wait*", fsfreeze]
      - ["*sb_start_write*", fsfreeze]
      - ["*refrigerator*", cgroup]
      - ["*pipe_write*", log_pipe]
      - [wait_for_partner, log_pipe]
      - [unix_wait_for_peer, syslog]
      - ["fanotify*", fanotify]
      - ["fuse_*", remote_mount]
      - ["rpc_wait*", remote_mount]
      - [request_wait_answer, remote_mount]
sql: |
  SELECT p.node AS node, p.machine AS machine, p.pid AS pid, p.waits_in AS waits_in,
    IIF(p.stopped = 1, 'signal', COALESCE(k.how, 'cgroup')) AS how,
    CASE WHEN p.stopped = 1 THEN 'signal' WHEN COALESCE(k.how, 'cgroup') = 'cgroup' THEN 'cgroup' END AS "case"
  FROM host_process AS p
  LEFT JOIN node AS n ON n.node = p.node
  LEFT JOIN wait AS k ON p.waits_in GLOB k.pattern AND n.state = 'unresponsive'
  -- Skip a stopped process that still responds, because a tracer such as strace stops the process at each system call.
  WHERE p.stopped = 1 AND n.state IS NOT 'answered' OR p.frozen = 1 OR k.how IS NOT NULL
message: "{node:node} is frozen"
cause: process {pid} on host "{machine}" is {how}
impact: "Requests to the server hang.{#cluster} The other nodes mark it as failed, and a master is failed over if it has
  an eligible replica.{/cluster}"
words:
  how:
    signal: stopped by a signal or a debugger
    cgroup: paused together with its container or service
    fsfreeze: blocked by a frozen file system (fsfreeze)
    log_pipe: blocked writing its log to a pipe that no process reads
    syslog: blocked by an unresponsive syslog daemon
    fanotify: blocked by an unresponsive virus scanner (fanotify)
    remote_mount: blocked by an unresponsive network or FUSE file system
explain: |
  A process that receives SIGSTOP keeps its connections and its port open, but stops running. Scripts that take
  snapshots of disks or VMs send SIGSTOP intentionally, and leave the process stopped if they fail before sending
  SIGCONT. A debugger or gcore left attached, and docker pause, have the same effect.
breaks: [speed, responses, slot_owners]
explains: [topology/failover-stuck, topology/shard-down, network/bus-port-blocked, host/machine-differs]
evidence:
  - { source: "{machine} /proc/{pid}/wchan", text: "{waits_in}" }
falsepositives:
  - "A disk or VM snapshot is in progress."
references:
  - "https://man7.org/linux/man-pages/man7/signal.7.html"
fix:
  - advice:
      - text: As root, unfreeze the file system, unless a snapshot is still in progress.
        if: how = fsfreeze
        shell: findmnt -fno TARGET -T /proc/{pid}/cwd/ | xargs fsfreeze --unfreeze
      - text: Restart the process that reads the server's log from the pipe.
        if: how = log_pipe
      - text: As root, restart the syslog daemon.
        if: how = syslog
      - if: not in container
        shell: systemctl try-restart systemd-journald rsyslog
        where: host
      - text: As root, find the process ID of the virus scanner. Restart the scanner, and exclude the data directory
          from its scans.
        if: how = fanotify
        shell: grep -ls fanotify /proc/*/fdinfo/*
        where: host
        read_only: true
      - text: Find the network or FUSE mount that hangs, and restore its connection.
        if: how = remote_mount
        shell: grep -E 'nfs|fuse' /proc/mounts
        where: host
        read_only: true
cases:
  signal:
    evidence: [{ source: "{machine} /proc/{pid}/status", text: "State: T (stopped)" }]
    fix:
      - advice:
          - text: Detach any debugger, and resume the process. If a failover has happened in the meantime, the server
              rejoins as a replica.
            server: resume
  cgroup:
    evidence: [{ source: "{machine} /proc/{pid}/cgroup", text: its cgroup is frozen }]
    fix:
      - advice:
          - text: Resume the container. If a failover has happened in the meantime, the server rejoins as a replica.
            if: in container
            server: resume
          - text: As root, thaw the server's systemd unit, or unpause its container if it has one. If a failover has
              happened in the meantime, the server rejoins as a replica.
            if: not in container
            shell: ps -o unit= -p {pid} | xargs systemctl thaw
