tests:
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
