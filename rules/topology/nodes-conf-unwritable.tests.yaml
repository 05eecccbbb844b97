tests:
  - name: a directory lies in its place
    given:
      host_process: [{ node: "h:9000", user: root }, { node: "h:9001", user: redis }]
      nodes_conf:
        - { node: "h:9001", file: /d/nodes.conf, state: unreadable, problem: "/d/nodes.conf is not a regular file",
            writable: 0 }
      node: [{ node: "h:9001", state: answered }]
    expect: [{ node: "h:9001", file: /d/nodes.conf, why: "/d/nodes.conf is not a regular file", server_user: redis }]
  - name: it failed, by its log
    given:
      nodes_conf: [{ node: "h:9001", file: /d/nodes.conf, state: ok, writable: 1 }]
      log_event:
        - { node: "h:9001", file: /l, kind: nodes-conf-unwritable, since_start: 1, age_seconds: 60,
            text: "Could not rename tmp cluster config file: Is a directory" }
    expect: [{ node: "h:9001", log: /l }]
  - name: it may write, and an old failure before the last start is past
    given:
      nodes_conf:
        - { node: "h:9001", file: /d/nodes.conf, state: ok, writable: 1 }
        - { node: "h:9002", file: /e/nodes.conf, state: ok, writable: 1 }
      node: [{ node: "h:9002", state: answered }]
      log_event:
        - { node: "h:9001", file: /l, kind: nodes-conf-unwritable, since_start: 0, text: x }
        - { node: "h:9002", file: /m, kind: nodes-conf-unwritable, since_start: 1, age_seconds: 864000, text: x }
    expect: []
  - name: a node that does not run here
    given:
      nodes_conf: [{ node: "h:9001", file: /d/nodes.conf, state: ok }]
    expect: []
  - name: a full disk matters to a running server that creates a new file there
    given:
      nodes_conf:
        - { node: "h:1", file: /d/nodes.conf }
        - { node: "h:2", file: /d/nodes.conf }
        - { node: "h:3", file: /d/nodes.conf }
        - { node: "h:4", file: /d/nodes.conf }
        - { node: "h:5", file: /etc/nodes.conf }
        - { node: "h:6", file: /d/nodes.conf }
      node:
        - { node: "h:1", uptime_seconds: 60, version_num: 70000 }
        - { node: "h:2", uptime_seconds: 60, version_num: 70000 }
        - { node: "h:3", uptime_seconds: 60, version_num: 70000 }
        - { node: "h:4", uptime_seconds: 60, version_num: 60206 }
        - { node: "h:5", uptime_seconds: 60, version_num: 70000 }
        - { node: "h:6", uptime_seconds: 0, version_num: 70000 }
      disk:
        - { node: "h:1", path: /d, free_bytes: 0, free_inodes: 9 }
        - { node: "h:2", path: /d, free_bytes: 4096, free_inodes: 0 }
        - { node: "h:3", path: /d, free_bytes: 4096, free_inodes: 9 }
        - { node: "h:4", path: /d, free_bytes: 0, free_inodes: 9 }
        - { node: "h:5", path: /d, free_bytes: 0, free_inodes: 9 }
        - { node: "h:6", path: /d, free_bytes: 0, free_inodes: 9 }
    expect: [{ node: "h:1", why: no_space }, { node: "h:2", why: no_space }]
  - name: it exited days ago, while the others run
    given:
      nodes_conf: [{ node: "h:1", file: a, writable: 1 }]
      node: [{ node: "h:2", state: answered, uptime_seconds: 900 }]
      log_event: [{ node: "h:1", kind: nodes-conf-unwritable, since_start: 1, age_seconds: 864000 }]
    expect: [{ node: "h:1", why: failed }]
  - name: the permissions were corrected, and CLUSTER SAVECONFIG has succeeded
    given:
      nodes_conf: [{ node: "h:1", file: /n.conf, state: ok, writable: 1, age_seconds: 8 }]
      node: [{ node: "h:1", state: answered, uptime_seconds: 900 }]
      log_event: [{ node: "h:1", kind: nodes-conf-unwritable, since_start: 1, age_seconds: 12 }]
    expect: []
