tests:
  - name: a broken link excuses only that pair of nodes
    given:
      takeover_login:
        - { node: "h:2", target: "h:1", result: unknown_user, user: repl }
        - { node: "h:3", target: "h:2", result: unknown_user, user: repl }
        - { node: "h:4", target: "h:1", result: no_permission }
      replica_link: [{ node: "h:2", master: "h:1", status: up }, { node: "h:3", master: "h:1", status: down }]
    expect: [{ node: "h:2" }, { node: "h:3" }]
