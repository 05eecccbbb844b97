title: A server's process was stopped and not resumed
severity: error
client_effect: requests_hang
applies: ">=3.0"
key: [node]
subjects: [node]
tables:
  # Kernel functions in which a process waits until somebody acts.
  wait:
    columns: [pattern, how, command]
    rows:
      - ["*percpu_rwsem_wait*", fsfreeze, fsfreeze --unfreeze MOUNTPOINT]
      - ["*sb_start_write*", fsfreeze, fsfreeze --unfreeze MOUNTPOINT]
      - ["*refrigerator*", cgroup, docker unpause CONTAINER]
      - ["*pipe_write*", log_pipe, systemctl restart LOG-READER]
      - [wait_for_partner, log_pipe, systemctl restart LOG-READER]
      - [unix_wait_for_peer, syslog, systemctl restart rsyslog systemd-journald]
      - ["fanotify*", fanotify, "grep -l fanotify /proc/*/fdinfo/*"]
      - ["fuse_*", remote_mount, "findmnt -t nfs,nfs4,fuse"]
      - ["rpc_wait*", remote_mount, "findmnt -t nfs,nfs4,fuse"]
      - [request_wait_answer, remote_mount, "findmnt -t nfs,nfs4,fuse"]
sql: |
  SELECT p.node AS node, p.machine AS machine, p.pid AS pid, p.waits_in AS waits_in, k.command AS command,
    IIF(p.stopped = 1, 'signal', COALESCE(k.how, 'cgroup')) AS how,
    CASE WHEN p.stopped = 1 THEN 'signal' WHEN k.how IS NULL THEN 'cgroup' END AS "case"
  FROM host_process AS p
  LEFT JOIN node AS n ON n.node = p.node
  LEFT JOIN wait AS k ON p.waits_in GLOB k.pattern AND n.state = 'unresponsive'
  -- A traced process stops at each system call, and still answers.
  WHERE p.stopped = 1 AND n.state IS NOT 'answered' OR p.frozen = 1 OR k.how IS NOT NULL
message: "{node:node} is frozen"
cause: "its process {pid} on {machine} was stopped {how}, and never resumed"
impact: "clients hang on it; the others mark it as failed, and replace it if it is a master with an eligible replica"
words:
  how:
    signal: by a signal or a debugger
    cgroup: with its container or service
    fsfreeze: by a frozen file system (fsfreeze)
    log_pipe: by its log, a pipe that nobody reads
    syslog: by a syslog daemon that does not read
    fanotify: by a virus scanner that does not answer (fanotify)
    remote_mount: by a network or FUSE file system that does not answer
explain: |
  A process that got SIGSTOP keeps its connections and its port and does nothing. Scripts that take snapshots of disks
  or machines do that on purpose, and leave it stopped when they fail before their SIGCONT. A debugger or gcore left
  attached, and docker pause, have the same effect.
breaks: [speed, responses, slot_owners]
explains: [topology/failover-stuck, topology/shard-down, network/bus-port-blocked, host/machine-differs]
evidence:
  - { source: "{machine} /proc/{pid}/wchan", text: "{waits_in}" }
falsepositives:
  - "Somebody is taking a snapshot right now."
references:
  - "https://man7.org/linux/man-pages/man7/signal.7.html"
fix:
  - advice: |
      Remove the cause on {machine}; a master that was replaced meanwhile then becomes a replica:
        {command}
cases:
  signal:
    evidence: [{ source: "{machine} /proc/{pid}/status", text: "State: T (stopped)" }]
    fix:
      - advice: |
          Quit the debugger if one is attached (TracerPid in /proc/{pid}/status).
          Resume it on {machine}; a master that was replaced meanwhile then becomes a replica:
            kill -CONT {pid}
  cgroup:
    evidence: [{ source: "{machine} /proc/{pid}/cgroup", text: its cgroup is frozen }]
    fix:
      - advice: |
          Resume its container{#machine} or its unit on {machine}{/machine}; a master that was replaced meanwhile then
          becomes a replica:
            docker unpause CONTAINER
            systemctl thaw UNIT
tests:
  - name: a snapshot script without its SIGCONT, and a paused container
    given:
      host_process:
        - { node: "h:1", machine: m, pid: 7, stopped: 1 }
        - { node: "h:2", machine: m, pid: 8, stopped: 0, frozen: 1 }
    expect: [{ node: "h:1", case: signal }, { node: "h:2", case: cgroup }]
  - name: it runs
    given:
      host_process: [{ node: "h:1", machine: m, pid: 7, stopped: 0, frozen: 0 }, { node: "h:2", machine: m, pid: 8 }]
    expect: []
  - name: a file system that stays frozen, and one that was frozen for a moment
    given:
      host_process:
        - { node: "h:1", machine: m, pid: 7, waits_in: percpu_rwsem_wait }
        - { node: "h:2", machine: m, pid: 8, waits_in: percpu_rwsem_wait }
      node: [{ node: "h:1", state: unresponsive }, { node: "h:2", state: answered }]
    expect: [{ node: "h:1", how: fsfreeze }]
  - name: it runs under strace
    given: { host_process: [{ node: "h:1", stopped: 1 }], node: [{ node: "h:1", state: answered }] }
    expect: []
