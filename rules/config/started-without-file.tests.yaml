tests:
  - name: two replicas were started with options, and one of them can't sync
    given:
      node:
        - { node: "h:1", state: answered, config_file: /r.conf }
        - { node: "h:2", state: answered, config_file: "" }
        - { node: "h:3", state: answered, config_file: "" }
      member: [{ node: "h:1" }, { node: "h:2", master: "h:1" }, { node: "h:3", master: "h:1" }]
      replica_link: [{ node: "h:2", status: up }, { node: "h:3", status: down }]
    expect: [{ node: "h:3", how: defaults }]
