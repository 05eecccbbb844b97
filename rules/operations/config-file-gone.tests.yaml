tests:
  - name: the file of the only server on the host was deleted
    given:
      runs_from: [{ node: "h:1", file: /a.conf, missing: 1 }]
      host_process: [{ node: "h:1", working_folder: /data }]
    expect: [{ node: "h:1", path: /a.conf }]
  - name: readable, not permitted, on another host, a pipe, or in the container of another user
    given:
      runs_from:
        - { node: "h:1", file: /1.conf, read: 1 }
        - { node: "h:2", file: /2.conf, missing: 0 }
        - { node: "i:1", file: /1.conf, reason: "the file is on another host" }
        - { node: "h:3", file: /dev/fd/63, missing: 1 }
        - { node: "h:4", file: /4.conf, missing: 1 }
      host_process:
        - { node: "h:1", working_folder: /data }
        - { node: "h:2", working_folder: /data }
        - { node: "h:3", working_folder: /data }
        - { node: "h:4" }
    expect: []
