title: The system refuses a file operation or a fork
severity: error
applies: ">=3.0"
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
  -- The longest pattern is the most specific.
  SELECT e.node AS node, e.file AS file, e.text AS text, k.cause AS why, k.cause AS remedy,
    MAX(LENGTH(k.pattern)) AS fit
  FROM log_event AS e
  JOIN known AS k ON e.text LIKE k.pattern
  WHERE e.since_start IS NOT 0 AND e.kind IN (
    'save-failed', 'fork-failed', 'aof-write-failed', 'aof-rewrite-failed', 'disk-full', 'nodes-conf-unwritable')
  GROUP BY e.node
message: "{node:node} can't write its files, probably because {why}"
impact: "every further attempt fails in the same way"
words:
  why:
    seccomp: a system call filter (seccomp) forbids fork
    immutable: a file or folder is immutable, or belongs to another user in a sticky folder
    mount_point: the file itself is a mount point, so it can't be replaced
    cross_device: the file and its temporary copy are on different file systems
    directory: a folder has the name of the file
    volume_lost: its volume has lost the connection to its storage
    unsupported: its file system lacks locks, fsync or rename
    child_killed: its child process is killed, usually by the kernel for lack of memory
    quota: its disk quota is used up
  remedy:
    seccomp: >-
      Allow clone{#machine} in SystemCallFilter= of its unit, or{/machine} in the seccomp profile of its container.
    immutable: >-
      {#machine}Check with lsattr -a and ls -la; chattr -i removes the flag.{/machine}{#container}Check the owner and
      the immutable flag of the files on its volume.{/container}
    mount_point: Mount the folder instead of the single file.
    cross_device: Keep dir and its subfolders on one file system.
    directory: Remove that folder. Docker creates one if the source of a mount is missing.
    volume_lost: Fail over, then mount the volume again and restart the server.
    unsupported: Move dir to a local file system.
    child_killed: >-
      Check{#machine} dmesg and{/machine} the memory limit of its container: a save needs room for the pages that
      change.
    quota: "{#machine}Check with repquota -a, and raise the quota.{/machine}{#container}Expand its volume.{/container}"
explain: |
  A server logs the error that the system gave it. Most of these errors have only one or two causes. This rule names the
  cause, but only while another finding shows that the node still fails.
explains: [persistence/rdb-save-failing, persistence/aof-write-failing, persistence/aof-rewrite-failing,
  persistence/disk-full, topology/nodes-conf-unwritable, host/server-ends-at-start, replication/sync-breaks-off]
evidence:
  - { source: "{file}", text: "{text}" }
falsepositives:
  - "A security module or an unusual file system returns the same error for another reason."
references:
  - "https://man7.org/linux/man-pages/man2/rename.2.html"
fix:
  - advice: |
      {remedy}
tests:
  - name: fork is filtered
    given:
      log_event: [{ node: "h:1", kind: fork-failed, text: "Can't save in background: fork: Operation not permitted" }]
    expect: [{ node: "h:1", why: seccomp }]
  - name: before the last start
    given: { log_event: [{ node: "h:1", kind: save-failed, since_start: 0, text: "Device or resource busy" }] }
    expect: []
