tests:
  - name: the server can't start for it
    given:
      disk: [{ node: "h:9001", path: /data, writable: 0 }]
      stopped_server: [{ node: "h:9001", machine: m, user: redis }]
    expect: [{ node: "h:9001", user: redis }]
  - name: its log belongs to root since it was started by hand once
    given:
      disk: [{ node: "h:9001", path: /data, writable: 1 }]
      stopped_server: [{ node: "h:9001", machine: m, user: redis }]
      missing_permission: [{ node: "h:9001", user: redis, path: /var/log/redis.log, permission: write, owner: root }]
    expect: [{ node: "h:9001", path: /var/log/redis.log, permission: write }]
  - name: the directory belongs to root
    given: { disk: [{ node: "h:9001", path: /data, writable: 0 }], host_process: [{ node: "h:9001", user: redis }] }
    expect: [{ node: "h:9001", user: redis }]
  - name: it may write, or nobody knows
    given:
      disk: [{ node: "h:9001", path: /data, writable: 1 }, { node: "h:9002", path: /data }]
      host_process: [{ node: "h:9001", user: redis }, { node: "h:9002", user: redis }]
    expect: []
  - name: two servers of different users can't write, and the user of a third is unknown
    given:
      disk:
        - { node: "h:1", path: /var/lib/redis, writable: 0 }
        - { node: "h:2", path: /, writable: 0 }
        - { node: "h:3", path: /c, writable: 0 }
      host_process: [{ node: "h:1", user: redis }]
      stopped_server: [{ node: "h:2", user: valkey }]
    expect: [{ node: "h:1", user: redis, paths: /var/lib/redis }, { node: "h:2", user: valkey, paths: / }]
  - name: a running and a stopped server
    given:
      disk: [{ node: a, path: /d, writable: 0 }, { node: b, path: /d, writable: 0 }]
      host_process: [{ node: a, machine: m, user: redis }]
      stopped_server: [{ node: b, machine: m, user: redis }]
    expect: [{ node: a, stopped: 0 }, { node: b, stopped: 1 }]
  - name: of three caches, the replica and the cluster node need their directory
    given:
      disk: [{ node: a, path: /, writable: 0 }, { node: b, path: /, writable: 0 }, { node: c, path: /, writable: 0 }]
      host_process: [{ node: a, user: nobody }, { node: b, user: nobody }, { node: c, user: nobody }]
      node:
        - { node: a, role: master, cluster_enabled: 0 }
        - { node: b, role: replica, cluster_enabled: 0 }
        - { node: c, role: master, cluster_enabled: 1 }
      server_status: [{ node: a, persists: 0 }, { node: b, persists: 0 }, { node: c, persists: 0 }]
      config:
        - { node: a, origin: live, name: repl-diskless-load, value: disabled }
        - { node: b, origin: live, name: repl-diskless-load, value: disabled }
        - { node: c, origin: live, name: repl-diskless-load, value: disabled }
    expect: [{ node: b }, { node: c }]
