tests:
  - name: the running passwords match, and the files have old ones
    given:
      member: [{ node: "h:1" }, { node: "h:2" }]
      secret:
        - { node: "h:1", name: requirepass, is_set: 1, value_no: 1 }
        - { node: "h:1", name: requirepass, is_set: 1, value_no: 2, origin: /1.conf }
        - { node: "h:2", name: masterauth, is_set: 1, value_no: 1 }
        - { node: "h:2", name: masterauth, is_set: 1, value_no: 2, origin: /2.conf }
    expect: []
  - name: masteruser is only in the file, and the broken link is another replica's
    given:
      member: [{ node: "h:1" }, { node: "h:2" }]
      replica_link: [{ node: "h:3", master: "h:1", status: down }]
      secret: [{ node: "h:1", name: requirepass, is_set: 1, value_no: 1 }, { node: "h:2", name: masterauth, is_set: 0 }]
      config: [{ node: "h:2", name: masteruser, value: repl, origin: /2.conf }]
    expect: [{ node: "h:2", target: "h:1" }]
