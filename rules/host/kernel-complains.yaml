title: A host's kernel reports problems
severity: warning
basis: observation
key: [machine, kind]
subjects: [node]
sql: |
  WITH server AS (
    SELECT h.node AS node, h.machine AS machine FROM host_process AS h
    UNION SELECT s.node, s.machine FROM stopped_server AS s
  )
  SELECT k.machine AS machine, k.kind AS kind, MIN(p.node) AS node, k.text AS text, k.source AS source,
    k.age_seconds AS age_seconds
  FROM kernel_trouble AS k
  JOIN server AS p ON p.machine = k.machine
  WHERE k.age_seconds < 3600 AND (k.kind IN ('conntrack-full', 'neighbours-full', 'hung-task', 'lockup', 'file-max')
    OR k.kind = 'denied' AND (k.text LIKE '%redis%' OR k.text LIKE '%valkey%'))
  GROUP BY k.machine, k.kind
message: The kernel on host "{machine}" logged that {kind} (most recently {age_seconds:duration} ago)
impact: "The kernel problem may be the cause of other findings on this host."
words:
  kind:
    conntrack-full: the conntrack table is full and packets are being dropped
    neighbours-full: the neighbour (ARP) table is full and packets are being dropped
    hung-task: processes were blocked for minutes, usually on disk I/O
    denied: AppArmor or SELinux denied access to a server
    lockup: a CPU locked up
    file-max: the system-wide limit on open files was reached
explain: |
  The kernel log records events that a server can't see: packets that were dropped, disks that don't respond, and file
  access that a security module denies.
  To check manually: dmesg -T, or journalctl -k.
evidence:
  - { source: "{machine} {source}", text: "{text}" }
falsepositives:
  - "It was a one-time event."
references:
  - "https://docs.kernel.org/admin-guide/index.html"
fix:
  - advice:
      - text: Raise the kernel setting net.netfilter.nf_conntrack_max on the host.
        if: kind = conntrack-full
      - text: Raise the kernel setting net.ipv4.neigh.default.gc_thresh3 on the host.
        if: kind = neighbours-full
      - text: Raise the kernel setting fs.file-max on the host.
        if: kind = file-max
      - text: Check the disk and the storage network.
        if: kind = hung-task
      - text: Allow the access in the AppArmor profile or SELinux policy, or move the files to a permitted directory.
        if: kind = denied
      - text: Check why the hypervisor gives the host no CPU time.
        if: kind = lockup
      - text: Read the details in the kernel log, as root.
        shell: dmesg -T | tail -n 50
        where: host
        read_only: true
