title: The operating system prevents a server from writing its files
severity: error
basis: inferred_cause
rests_on: writes that fail although permissions and free space would allow them
data_loss: true
suspect: true
key: [node]
subjects: [node]
tables:
  known:
    columns: [pattern, cause]
    rows:
      - ["%fork: Operation not permitted", seccomp]
      - ["%Operation not permitted%", immutable]
      - ["%resource busy%", mount_point]
      - ["%cross-device link%", cross_device]
      - ["%Is a directory%", directory]
      - ["%Stale file handle%", volume_lost]
      - ["%endpoint is not connected%", volume_lost]
      - ["%No locks available%", unsupported]
      - ["%not supported%", unsupported]
      - ["%rewrite terminated by signal 9", child_killed]
      - ["%Disk quota exceeded%", quota]
sql: |
  -- If several patterns match the log, use the longest pattern, which is the most specific.
  SELECT e.node AS node, e.file AS file, e.text AS text, k.cause AS why, MAX(LENGTH(k.pattern)) AS fit,
    (SELECT MIN(d.path) FROM data_file AS d WHERE d.node = e.node AND d.kind = 'rdb' AND d.state = 'unreadable') AS rdb
  FROM log_event AS e
  JOIN known AS k ON e.text LIKE k.pattern
  WHERE e.since_start IS NOT 0 AND e.kind IN (
    'save-failed', 'fork-failed', 'aof-write-failed', 'aof-rewrite-failed', 'disk-full', 'nodes-conf-unwritable')
    -- An old error is not the cause of a current failure.
    AND (e.recent_count IS NOT 0 OR e.age_seconds < 3600)
  GROUP BY e.node
message: "{node:node} can't write its files, probably because {why}"
impact: "Changes that are not on disk are lost if the node restarts."
words:
  why:
    seccomp: a system call filter (seccomp) forbids fork
    immutable: a file or directory is immutable, or belongs to another user in a directory with the sticky bit
    mount_point: the file itself is a mount point, so it can't be replaced
    cross_device: the file and its temporary copy are on different file systems
    directory: a directory exists at the path of the file
    volume_lost: its volume has lost the connection to its storage
    unsupported: its file system does not support locks, fsync or rename
    child_killed: its child process is being killed (usually by the OOM killer)
    quota: its disk quota is exceeded
explain: |
  A server logs the errors that the operating system returns. Most of these errors have only one or two causes. This
  rule names the cause, but only while another finding shows that the node still fails.
explains: [persistence/rdb-save-failing, persistence/aof-write-failing, persistence/aof-rewrite-failing,
  persistence/disk-full, topology/nodes-conf-unwritable, host/server-ends-at-start, replication/full-sync-loop]
evidence:
  - { source: "{file}", text: "{text}" }
falsepositives:
  - "A security module or an unusual file system returns the same error for another reason."
references:
  - "https://man7.org/linux/man-pages/man2/rename.2.html"
fix:
  - advice:
      - text: Allow the system call clone in SystemCallFilter= of the server's systemd unit.
        if: [why = seccomp, not in container]
      - text: Allow the system call clone in the seccomp profile of the container.
        if: [why = seccomp, in container]
      - text: Check the data files. They must belong to the server's user, and must not have the immutable attribute
          (i).
        if: why = immutable
        shell: ls -la {node.dir}
        read_only: true
      - if: not in container
        shell: lsattr -a {node.dir}
        read_only: true
      - text: Mount the data directory instead of the single file.
        if: why = mount_point
      - text: Keep the data directory and its subdirectories on one file system.
        if: why = cross_device
      - text: Rename the directory that occupies the path of the RDB file, and save the dataset. Docker creates such a
          directory when you mount a file that does not exist.
        if: [why = directory, rdb]
        set_aside: "{rdb}/"
      - run: BGSAVE
      - text: Find the directory that occupies the path of a data file. Docker creates such a directory when you mount a
          file that does not exist.
        if: [why = directory, not rdb]
        shell: ls -l {node.dir}
        read_only: true
      - text: Mount the volume again, and then restart the server. A master needs a failover first, because its newest
          data is not on disk.
        if: why = volume_lost
        server: restart
        optional: true
      - text: The data directory must be on a local file system. The server loses its data if it starts in a new
          directory without its data files.
        if: why = unsupported
      - text: Give the host or container more memory. A save needs room for the pages that change while it runs.
        if: why = child_killed
      - text: As root, check the disk quota of the server's user, and raise it.
        if: [why = quota, not in container]
        shell: repquota -a
        where: host
        read_only: true
      - text: Expand the data volume.
        if: [why = quota, in container]
