title: A server's data disk is missing or not writable
severity: critical
basis: observation
data_loss: true
blocks: [promotion, start]
key: [node]
subjects: [node]
optional: [node, server_status, config, persistence]
sql: |
  -- A cache outside a cluster needs no disk, unless it is a replica that stores the RDB file of a full sync.
  WITH diskless AS (
    SELECT n.node AS node FROM node AS n
    JOIN server_status AS t ON t.node = n.node AND t.persists = 0
    JOIN config AS c ON c.node = n.node AND c.origin = 'live' AND c.name = 'repl-diskless-load'
    WHERE n.cluster_enabled = 0 AND (n.role = 'master' OR c.value <> 'disabled')
  )
  SELECT d.node AS node, COALESCE(p.machine, s.machine) AS machine, d.path AS path, d.device AS device,
    d.kind AS file_system, d.unmounted AS mount_point, s.unit AS unit, s.node IS NOT NULL AS stopped,
    COALESCE(k.source, e.file) AS source, COALESCE(k.text, e.text) AS text,
    CASE WHEN d.unmounted IS NOT NULL THEN 'unmounted' WHEN k.kind IS NOT NULL THEN 'errors'
      WHEN d.read_only = 1 THEN 'read_only' ELSE 'sandboxed' END AS "case"
  FROM disk AS d
  LEFT JOIN host_process AS p ON p.node = d.node
  LEFT JOIN stopped_server AS s ON s.node = d.node
  LEFT JOIN persistence AS w ON w.node = d.node
  LEFT JOIN kernel_trouble AS k ON k.machine = COALESCE(p.machine, s.machine) AND k.kind = 'disk'
    AND k.age_seconds < 86400 AND (d.device GLOB '*/' || k.device || '*' OR k.device GLOB 'dm-*' AND d.read_only = 1)
    -- Ignore disk errors from before the server started, unless the disk is still read-only.
    AND (d.read_only = 1 OR k.age_seconds <= COALESCE(p.started_seconds, s.silent_seconds + 60, 86400))
  -- A container or systemd's ProtectSystem= can make a directory read-only for the server alone.
  -- The disk then looks writable, but the server logs "Read-only file system".
  LEFT JOIN log_event AS e ON e.node = d.node AND e.since_start IS NOT 0 AND e.text LIKE '%read-only file system%'
    -- Only errors about data files show that the data disk is read-only. Other files may be on another volume.
    AND (e.kind IN ('save-failed', 'aof-write-failed', 'aof-rewrite-failed', 'sync-failed', 'nodes-conf-unwritable')
      OR e.text LIKE '%append%only%')
    AND (s.node IS NOT NULL OR e.kind = 'sync-failed' AND e.age_seconds < 10
      OR e.age_seconds < 86400 AND 'err' IN (w.save_status, w.aof_write_status, w.aof_rewrite_status))
  WHERE d.unmounted IS NOT NULL OR k.kind IS NOT NULL OR e.kind IS NOT NULL
    OR d.read_only = 1 AND d.node NOT IN (SELECT node FROM diskless)
  GROUP BY d.node
impact: >-
  The server may be unable to save to that disk{#cluster}, and exits if it fails to update nodes.conf{/cluster}. If it
  started in an empty directory, it runs without its data.
explain: |
  The kernel remounts a file system with errors as read-only to prevent further damage. A disk that is missing from
  /etc/fstab, or fails to mount at boot, leaves an empty directory in which the server starts as a new node.
breaks: [startup, disk]
explains: [host/data-folder-unwritable, persistence/data-file-gone, persistence/disk-full, persistence/data-lost,
  topology/node-identity-lost]
evidence:
  - { source: "{machine} /proc/mounts", text: "{device} {file_system}" }
  - { source: "{machine} {source}", text: "{text}" }
falsepositives:
  - "An old line of /etc/fstab for a disk that is not used any more."
references:
  - "https://man7.org/linux/man-pages/man5/fstab.5.html"
fix:
  - advice:
      - text: Back up the data to another disk. Then check the kernel log and the health of the disk, as root.
        shell: dmesg -T | tail -n 50
        where: host
        read_only: true
      - if: not in files
        rcdoctor: backup {node} backup-{node.port}
      - if: device
        shell: smartctl -a {device}
        where: host
        read_only: true
      - text: Plan a failover to a replica before you replace the disk.
        if: node.replica
        rcdoctor: drain {all.seed} {node}
cases:
  errors:
    message: The data disk of {node:node} ({path} on host "{machine}") has errors
  unmounted:
    message: The data disk of {node:node} ({path} on host "{machine}") is not mounted
    evidence: [{ source: "{machine} /proc/mounts", text: "/etc/fstab expects a disk on {mount_point}" }]
    fix:
      - advice:
          - text: Mount the disk as root. Then review the plan for starting the server.
            if: stopped
            shell: mount {mount_point}
            where: host
          - rcdoctor: fix {node}
          - text: Stop the server before you mount {mount_point}. A running server may overwrite the data files on the
              mounted disk.
            if: not stopped
            server: stop
            optional: true
  read_only:
    message: The data disk of {node:node} ({path} on host "{machine}") is mounted read-only
    evidence: [{ source: "{machine} /proc/mounts", text: "{device} {file_system} ro" }]
    fix:
      - advice:
          - text: As root, remount the file system read-write. If the kernel log reports errors on it, repair the file
              system first.
            if: not in container
            shell: findmnt -fno TARGET -T {path} | xargs mount -o remount,rw
            where: host
          - text: "{node.volume_advice}"
  sandboxed:
    message: '{node:node} logged that {path} is read-only, although the disk is mounted read-write on host "{machine}"'
    fix:
      - advice:
          - text: Unless the disk was remounted after that error, add ReadWritePaths={path} to the [Service] section of
              the server's systemd unit, and reload systemd. The change takes effect at the next restart.
            if: not in container
          - if: unit
            shell: systemctl --no-pager cat {unit}
            where: host
            read_only: true
          - text: Mount a writable volume at {path}.
            if: in container
          - text: Before you restart the server, check that it can be stopped safely. Its newest data is only in memory.
            if: not stopped
            rcdoctor: ok-to-stop {all.seed} {node}
