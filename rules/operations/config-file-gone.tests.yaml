tests:
  - name: it was deleted
    given:
      node:
        - { node: "h:1", state: answered, config_file: /etc/a.conf }
        - { node: "h:2", state: answered, config_file: /etc/b.conf }
      host_process: [{ node: "h:1", machine: m }, { node: "h:2", machine: m }]
      config_file: [{ node: "h:2", file: /etc/b.conf }]
    expect: [{ node: "h:1", path: /etc/a.conf }]
  - name: no file could be read there
    given:
      node: [{ node: "h:1", state: answered, config_file: /etc/a.conf }]
      host_process: [{ node: "h:1", machine: m }]
    expect: []
  - name: one file was deleted, and another is only unreadable
    given:
      node:
        - { node: "h:1", state: answered, config_file: /etc/1.conf }
        - { node: "h:2", state: answered, config_file: /etc/2.conf }
      host_process: [{ node: "h:1", machine: h }, { node: "h:2", machine: h }, { node: "h:3", machine: h }]
      config_file: [{ node: "h:3" }]
      runs_from:
        - { node: "h:1", reason: "cannot read /etc/1.conf: No such file or directory" }
        - { node: "h:2", reason: "cannot read /etc/2.conf: Permission denied" }
    expect: [{ node: "h:1" }]
  - name: one file is missing, one may not be read, one node never had one, and one is on another host
    given:
      node:
        - { node: "h:1", state: answered, config_file: /1.conf }
        - { node: "h:2", state: answered, config_file: /2.conf }
        - { node: "h:3", state: answered, config_file: "" }
        - { node: "i:1", state: answered, config_file: /1.conf }
      host_process:
        - { node: "h:1", machine: h }
        - { node: "h:2", machine: h }
        - { node: "h:3", machine: h }
        - { node: "h:4", machine: h }
        - { node: "i:1", machine: i }
      config_file: [{ node: "h:4", file: /4.conf }]
      collection:
        - { node: "h:1", collector: ACL LIST, status: denied }
        - { node: "h:2", collector: config file, status: denied }
    expect: [{ node: "h:1" }]
