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
      memory:
        - { node: "h:9001", used_bytes: 1000 }
        - { node: "h:9002", used_bytes: 1000 }
        - { node: "h:9003", used_bytes: 9999999 }
    expect: []
  - name: a small disk that is nearly empty is only a risk
    given:
      disk: [{ node: "h:1", path: /d, kind: ext4, free_bytes: 55, total_bytes: 57 }]
      memory: [{ node: "h:1", used_bytes: 58 }]
    expect: [{ severity: warning }]
  - name: of two servers without persistence, only the replica may write an RDB file
    given:
      disk:
        - { node: "h:1", kind: ext4, path: /d, free_bytes: 100, total_bytes: 9000 }
        - { node: "h:2", kind: ext4, path: /d, free_bytes: 100, total_bytes: 9000 }
      memory: [{ node: "h:1", used_bytes: 900 }, { node: "h:2", used_bytes: 900 }]
      server_status: [{ node: "h:1", persists: 0 }, { node: "h:2", persists: 0 }]
      replica_link: [{ node: "h:2", master: "h:3" }]
      config: [{ node: "h:2", origin: live, name: repl-diskless-sync, value: "yes" }]
    expect: [{ node: "h:2", severity: warning }]
  - name: after a promotion, a replica without persistence would write an RDB file for each full sync
    given:
      disk: [{ node: "h:2", kind: ext4, path: /d, free_bytes: 100, total_bytes: 9000 }]
      memory: [{ node: "h:2", used_bytes: 900 }]
      server_status: [{ node: "h:2", persists: 0 }]
      replica_link: [{ node: "h:2", master: "h:3" }]
      config: [{ node: "h:2", origin: live, name: repl-diskless-sync, value: "no" }]
    expect: [{ node: "h:2", severity: null }]
