title: The disk has too little space for the next save
severity: error
applies: ">=3.0"
key: [node]
subjects: [node]
sql: |
  SELECT d.node AS node, d.path AS path, d.free_bytes AS free_bytes, m.used_bytes AS used_bytes, d.total_bytes AS total_bytes,
    -- Data is compressed, so a disk that is mostly free may well be large enough.
    IIF(d.free_bytes * 2 > d.total_bytes, 'warning', NULL) AS severity,
    CASE WHEN d.largest_holder IS NOT NULL THEN ', used by ' || d.largest_file || ', which was deleted and is still held open by ' || d.largest_holder
      WHEN d.largest_bytes * 2 > d.total_bytes THEN ', used by ' || d.largest_file ELSE '' END AS hog,
    CASE WHEN d.largest_holder IS NOT NULL THEN 'ls -l /proc/*/fd 2>/dev/null | grep deleted' END AS open_files,
    d.largest_file AS largest_file, d.largest_bytes AS largest_bytes
  FROM disk AS d
  JOIN memory AS m ON m.node = d.node
  WHERE d.kind <> 'tmpfs'
    -- A rewrite needs the new file beside the old one, at worst each as large as the data.
    AND d.free_bytes < 2 * m.used_bytes AND (d.free_bytes < m.used_bytes OR d.free_bytes * 2 < d.total_bytes)
message: "{node:node} has {free_bytes:bytes} left in {path} and {used_bytes:bytes} of data{hog}"
impact: "the next save or AOF rewrite may fail; with stop-writes-on-bgsave-error the node then refuses all writes"
explain: |
  A save writes a new file next to the old one and swaps them when it is complete; an AOF rewrite does the same. So the disk
  needs room for about twice the data. When it fills up, saves fail, and from then on the server refuses writes (MISCONF)
  or, with an AOF, stops altogether. A node that can't write is not failed over, because it answers its peers.
explains:
  - persistence/rdb-save-failing
  - persistence/aof-write-failing
  - persistence/aof-rewrite-failing
evidence:
  - { source: "statvfs {path}", text: "{free_bytes:bytes} of {total_bytes:bytes} free" }
  - { source: "{largest_file}", text: "{largest_bytes:bytes}" }
falsepositives:
  - "A small database on a small disk with enough space."
references:
  - "redis/redis#12012"
fix:
  - advice: |
      Free space in {path} or move the data: old dumps, old AOF files and logs are the usual culprits.
        du -xh --max-depth=2 {path} | sort -h | tail
      A deleted file's space is freed when the process that holds it open exits:
        {open_files}
tests:
  - name: less than twice the data
    given:
      disk: [{ node: "h:9001", path: /data, free_bytes: 1500, total_bytes: 9000, kind: ext4, free_inodes: 5000 }]
      memory: [{ node: "h:9001", used_bytes: 1000 }]
    expect: [{ node: "h:9001", free_bytes: 1500 }]
  - name: room enough, a disk in memory, another node's data
    given:
      disk:
        - { node: "h:9001", path: /data, free_bytes: 5000, total_bytes: 9000, kind: ext4, free_inodes: 5000 }
        - { node: "h:9002", path: /dev/shm, free_bytes: 10, total_bytes: 9000, kind: tmpfs }
      memory: [{ node: "h:9001", used_bytes: 1000 }, { node: "h:9002", used_bytes: 1000 }, { node: "h:9003", used_bytes: 9999999 }]
    expect: []
  - name: a small disk that is nearly empty is only a risk
    given:
      disk: [{ node: "h:1", path: /d, kind: ext4, free_bytes: 55, total_bytes: 57 }]
      memory: [{ node: "h:1", used_bytes: 58 }]
    expect: [{ severity: warning }]
