tests:
  - name: a limit of 1024 for 10000 clients
    given:
      host_process: [{ node: "h:9001", file_limit: 1024, open_files: 40 }]
      config: [{ node: "h:9001", name: maxclients, value: "10000", origin: live }]
    expect: [{ node: "h:9001", file_limit: 1024, max_clients: 10000 }]
  - name: the server has lowered maxclients to fit
    given:
      host_process: [{ node: "h:9001", file_limit: 100, open_files: 40 },
        { node: "h:9002", file_limit: 100, open_files: 40 }]
      config:
        - { node: "h:9001", name: maxclients, value: "68", origin: live }
        - { node: "h:9002", name: maxclients, value: "68", origin: live }
      log_event:
        - { node: "h:9001", file: "/l", kind: file-limit, count: 1, since_start: 1,
            text: maxclients has been reduced to 68 }
        - { node: "h:9002", file: "/l", kind: file-limit, count: 1, since_start: 0, text: x }
        - { node: "h:9002", file: "/l", kind: ready, count: 1, since_start: 1, text: x }
    expect: [{ node: "h:9001", max_clients: 68, wanted_files: 65535, clients_lowered: 10000 }]
  - name: nearly used up
    given:
      host_process: [{ node: "h:9001", file_limit: 10032, open_files: 9900 }]
      config: [{ node: "h:9001", name: maxclients, value: "10000", origin: live }]
    expect: [{ open_files: 9900 }]
  - name: room enough, or no limit
    given:
      host_process: [{ node: "h:9001", file_limit: 20000, open_files: 40 }, { node: "h:9002", open_files: 40 }]
      config:
        - { node: "h:9001", name: maxclients, value: "10000", origin: live }
        - { node: "h:9001", name: maxclients, value: "90000", origin: "/c/redis.conf" }
        - { node: "h:9001", name: tcp-backlog, value: "90000", origin: live }
        - { node: "h:9002", name: maxclients, value: "10000", origin: live }
    expect: []
  - name: stated in pasted text or a log (file-limit)
    given:
      reported_fault:
        - { node: "h:1", kind: file-limit, text: x }
        - { node: "h:9", kind: other, text: x }
    expect: [{ case: reported, node: "h:1" }]
  - name: the limit was raised after the server had logged its warning
    given:
      host_process: [{ node: "h:1", file_limit: 65535, open_files: 13 }]
      config: [{ node: "h:1", name: maxclients, value: "10000", origin: live }]
      log_event: [{ node: "h:1", kind: file-limit, since_start: 1 }]
    expect: []
  - name: the server logs to its standard output, and has lowered the maxclients of its file
    given:
      host_process:
        - { node: "h:1", file_limit: 1024, file_limit_hard: 1024, open_files: 10 }
        - { node: "h:2", file_limit: 1024, file_limit_hard: 4096, open_files: 10 }
      runs_from: [{ node: "h:1", origin: /r.conf, read: 1 }, { node: "h:2", origin: /r.conf, read: 1 }]
      config:
        - { node: "h:1", name: maxclients, value: "992", origin: live }
        - { node: "h:1", name: maxclients, value: "15000", origin: /r.conf }
        - { node: "h:2", name: maxclients, value: "992", origin: live }
    expect: [{ node: "h:1", clients_lowered: 15000 }]
