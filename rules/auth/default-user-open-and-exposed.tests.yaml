tests:
  - name: one node listens on loopback without protected mode, another everywhere with it
    given:
      node: [{ node: "h:1", state: answered, auth_required: 0 }, { node: "h:2", state: answered, auth_required: 0 }]
      placement: [{ node: "i:1", loopback: 0 }]
      config:
        - { node: "h:1", name: protected-mode, value: "no", origin: live }
        - { node: "h:1", name: bind, value: "127.0.0.1 -::1", origin: live }
        - { node: "h:2", name: protected-mode, value: "yes", origin: live }
        - { node: "h:2", name: bind, value: "* -::*", origin: live }
      secret: [{ node: "h:1", name: requirepass, is_set: 0 }, { node: "h:2", name: requirepass, is_set: 0 }]
    expect: []
