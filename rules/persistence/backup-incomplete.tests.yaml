tests:
  - name: a missing file, a changed file and a gap
    given:
      data_file:
        - { node: /b, kind: backup, path: /b/manifest.json, state: incomplete, problem: Slots were migrating. }
        - { node: /b, kind: backup, path: /b/shard-1.rdb, state: missing, problem: the file is missing }
        - { node: /b, kind: backup, path: /b/shard-2.rdb, state: corrupt, problem: its checksum is wrong }
    expect:
      - { path: /b/manifest.json, problem: Slots were migrating }
      - { path: /b/shard-1.rdb }
      - { path: /b/shard-2.rdb }
  - name: an intact file, one in an unknown format, and the file of a server
    given:
      data_file:
        - { node: /b, kind: backup, path: /b/shard-1.rdb, state: ok }
        - { node: /b, kind: backup, path: /b/shard-2.rdb, state: unreadable, problem: not verified }
        - { node: "h:9001", kind: rdb, path: /d/dump.rdb, state: corrupt, problem: its checksum is wrong }
    expect: []
