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
        - { node: "h:1", path: /a, writable: 0 }
        - { node: "h:2", path: /b, writable: 0 }
        - { node: "h:3", path: /c, writable: 0 }
      host_process: [{ node: "h:1", user: redis }]
      stopped_server: [{ node: "h:2", user: valkey }]
    expect: [{ node: "h:1", user: redis, paths: /a }, { node: "h:2", user: valkey, paths: /b }]
  - name: a running and a stopped server
    given:
      disk: [{ node: a, path: /d, writable: 0 }, { node: b, path: /d, writable: 0 }]
      host_process: [{ node: a, machine: m, user: redis }]
      stopped_server: [{ node: b, machine: m, user: redis }]
    expect: [{ node: a, stopped: 0 }, { node: b, stopped: 1 }]
