title: A replica cannot store the RDB file that its master sends
severity: critical
basis: observation
key: [replica]
subjects: { replica: from, master: to }
confirm: 2s
sql: |
  SELECT c.origin AS replica, c.target AS master, c.purpose AS purpose, c.layer AS layer, c.source AS source,
    c.text AS text, c.count AS times, d.path AS folder, d.free_bytes AS free_bytes,
    IIF(c.text LIKE '%DB from disk%', 'unreadable', NULL) AS "case"
  FROM broken_connection AS c
  LEFT JOIN disk AS d ON d.node = c.origin
  WHERE c.result = 'no_room'
message: "{replica:node} cannot write the RDB file to disk during a full sync from {master:node}"
impact: "The replica has no data and retries immediately. Each retry costs the master another full sync."
explain: |
  A full sync is first written to a file in the replica's data directory, and loaded from there. If the disk is full, or
  the directory is not writable, the replica aborts the sync and requests a new one.
  To check manually: the replica's log mentions the "DB dump file needed for MASTER <-> REPLICA synchronization".
symptom_of: [disk]
breaks: [full_sync]
explains: [host/disk-nearly-full]
evidence:
  - { source: "{source}", text: "{text}" }
  - { source: "disk of {folder}", text: "{free_bytes:bytes} free" }
falsepositives:
  - "The master disconnects the replica at its buffer limit (see full-sync-loop)."
references:
  - "src/replication.c"
fix:
  - advice:
      - text: Free disk space in the replica's data directory, and check that the server can write there.
        on: replica
        shell: df -h {replica.dir}
        read_only: true
      - text: "{replica.volume_advice}"
      - text: >-
          As a workaround, let the replica load the dataset without a file (6.0 and later). This works only while the
          replica is empty.
        on: replica
        run: CONFIG SET repl-diskless-load on-empty-db
cases:
  unreadable:
    title: A replica cannot open the RDB file that it received
    message: "{replica:node} cannot open the RDB file that it received from {master:node} in a full sync"
    fix:
      - advice:
          - text: Check that the replica can read the files that it creates in its data directory (umask, SELinux, mount
              options), and that no other process removes them.
            on: replica
            shell: ls -la {replica.dir}
            read_only: true
          - text: >-
              As a workaround, let the replica load the dataset without a file (6.0 and later). This works only while
              the replica is empty.
            on: replica
            run: CONFIG SET repl-diskless-load on-empty-db
