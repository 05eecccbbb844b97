tests:
  - name: the file of the only server on the host was deleted
    given:
      runs_from: [{ node: "h:1", file: /a.conf, reason: "cannot read /a.conf: No such file or directory" }]
      host_process: [{ node: "h:1", working_folder: /data }]
    expect: [{ node: "h:1", path: /a.conf }]
  - name: readable, not permitted, on another host, a pipe, or in the container of another user
    given:
      runs_from:
        - { node: "h:1", file: /1.conf, read: 1 }
        - { node: "h:2", file: /2.conf, reason: "cannot read /2.conf: Permission denied" }
        - { node: "i:1", file: /1.conf, reason: "the file is on another host" }
        - { node: "h:3", file: /dev/fd/63, reason: "cannot read /dev/fd/63: No such file or directory" }
        - { node: "h:4", file: /4.conf, reason: "cannot read /4.conf: No such file or directory" }
      host_process:
        - { node: "h:1", working_folder: /data }
        - { node: "h:2", working_folder: /data }
        - { node: "h:3", working_folder: /data }
        - { node: "h:4" }
    expect: []
