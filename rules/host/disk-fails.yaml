title: A server's data disk is missing or not writable
severity: critical
applies: ">=3.0"
key: [node]
subjects: [node]
sql: |
  SELECT d.node AS node, COALESCE(p.machine, s.machine) AS machine, d.path AS path, d.device AS device,
    CASE WHEN d.unmounted IS NOT NULL THEN 'is not mounted' WHEN k.kind IS NOT NULL THEN 'has errors'
      WHEN d.read_only = 1 THEN 'is mounted read-only' ELSE 'is read-only for its service alone' END AS what,
    COALESCE(k.source, e.file) AS source, COALESCE(k.text, e.text) AS text,
    CASE WHEN d.unmounted IS NOT NULL THEN '/etc/fstab expects a disk on ' || d.unmounted ELSE d.device || ' ' || COALESCE(d.kind, '') || CASE d.read_only WHEN 1 THEN ' ro' ELSE '' END END AS mount,
    CASE WHEN d.unmounted IS NOT NULL THEN 'mount ' || d.unmounted WHEN k.kind IS NULL AND d.read_only = 1 THEN 'mount -o remount,rw ' || d.path END AS command,
    CASE WHEN k.kind IS NOT NULL THEN 'dmesg | tail; smartctl -a ' || d.device END AS look,
    CASE WHEN d.unmounted IS NULL AND k.kind IS NULL AND d.read_only IS NOT 1 THEN 'systemctl edit ' || COALESCE(s.unit, 'UNIT') END AS service
  FROM disk AS d
  LEFT JOIN host_process AS p ON p.node = d.node
  LEFT JOIN stopped_server AS s ON s.node = d.node
  LEFT JOIN kernel_trouble AS k ON k.machine = COALESCE(p.machine, s.machine) AND k.kind = 'disk' AND k.age_seconds < 86400
    -- A server that was started later on a writable disk means that it has been repaired.
    AND (d.read_only = 1 OR k.age_seconds <= COALESCE(p.started_seconds, s.silent_seconds + 60, 86400))
    AND (d.device GLOB '*/' || k.device || '*' OR k.device GLOB 'dm-*')
  -- ProtectSystem= and containers take the right to write from one service, whoever owns the folder.
  LEFT JOIN log_event AS e ON e.node = d.node AND e.since_start = 1 AND e.text LIKE '%read-only file system%' AND (s.node IS NOT NULL OR e.age_seconds < 86400)
  WHERE d.unmounted IS NOT NULL OR d.read_only = 1 OR k.kind IS NOT NULL OR e.kind IS NOT NULL
  GROUP BY d.node
message: "the data disk of {node:node} ({path} on {machine}) {what}"
impact: "nothing is saved; a node that can't write its nodes.conf exits at the next cluster change, and one on an empty folder has lost its data and its id"
explain: |
  A file system with errors is made read-only by the kernel, so that it is not damaged further. A disk that is missing in /etc/fstab, or fails
  there at boot, leaves an empty folder on which the server starts like a new one.
explains:
  - topology/failover-stuck
  - topology/orphaned-master
  - topology/no-replica-can-take-over
  - replication/replication-link-down
  - replication/replica-refuses-stale-reads
  - replication/min-replicas-blocks-writes
  - slots/slot-uncovered
  - clients/clusterdown-errors
  - host/data-folder-unwritable
  - host/server-not-started
  - host/server-ends-at-start
  - persistence/rdb-save-failing
  - persistence/aof-write-failing
  - persistence/aof-rewrite-failing
  - persistence/last-save-too-old
  - persistence/data-file-gone
  - persistence/disk-full
  - persistence/restarted-empty
  - persistence/data-lost
  - topology/nodes-conf-unwritable
  - topology/node-identity-lost
  - topology/isolated-node
  - topology/shard-down
  - topology/node-down
  - topology/replica-node-down
  - replication/no-room-for-copy
  - clients/commands-refused
evidence:
  - { source: "{machine} /proc/mounts", text: "{mount}" }
  - { source: "{machine} {source}", text: "{text}" }
falsepositives:
  - "An old line of /etc/fstab for a disk that is not used any more."
references:
  - "https://man7.org/linux/man-pages/man5/fstab.5.html"
fix:
  - advice: |
      First check that the disk is healthy, and back up its contents:
        {look}
      If the server started on an empty folder, stop it first, or it overwrites the real files. On {machine}, as root:
        {command}
      Let the service write there again: in its unit, under [Service], add ReadWritePaths= with that folder, and restart it:
        {service}
tests:
  - name: read-only, not mounted, errors
    given:
      disk:
        - { node: "h:1", path: /data, device: /dev/sda1, read_only: 1 }
        - { node: "i:1", path: /data/redis, device: /dev/sda1, read_only: 0, unmounted: /data }
        - { node: "j:1", path: /data, device: /dev/sdb1, read_only: 0 }
      host_process: [{ node: "h:1", machine: h }, { node: "i:1", machine: i }, { node: "j:1", machine: j }]
      kernel_trouble: [{ machine: j, kind: disk, device: sdb, age_seconds: 60, text: "I/O error, dev sdb" }, { machine: h, kind: disk, device: sdz, age_seconds: 60, text: x }]
    expect: [{ node: "h:1", what: is mounted read-only }, { node: "i:1", what: is not mounted }, { node: "j:1", what: has errors }]
  - name: a unit with ProtectSystem=full, whose folder was moved
    given:
      disk: [{ node: "h:1", path: /usr/data, device: /dev/sda1, read_only: 0 }]
      stopped_server: [{ node: "h:1", machine: h, unit: redis.service }]
      log_event: [{ node: "h:1", file: /l, kind: nodes-conf-unwritable, since_start: 1, text: "Can't open nodes.conf in order to acquire a lock: Read-only file system" }]
    expect: [{ node: "h:1", what: is read-only for its service alone, service: systemctl edit redis.service }]
  - name: in good order
    given:
      disk: [{ node: "h:1", path: /data, device: /dev/sda1, read_only: 0 }]
      host_process: [{ node: "h:1", machine: h }]
    expect: []
