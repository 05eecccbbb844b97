tests:
  - name: one member is left out, while others have moved, have no nodes.conf or run on another host
    given:
      config_file:
        - { node: "h:1", start_file: /up.sh }
        - { node: "h:2", start_file: /up.sh }
        - { node: "h:3" }
        - { node: "h:4", start_file: /up.sh }
      nodes_conf_member:
        - { node: "h:1", id: a, address: "h:1", is_self: 1 }
        - { node: "h:2", id: b, address: "h:9", is_self: 1 }
        - { node: "h:1", id: b, address: "h:9", is_self: 0 }
        - { node: "h:1", id: c, address: "h:3", is_self: 0, slot_count: 5 }
        - { node: "h:2", id: c, address: "h:3", is_self: 0, slot_count: 5 }
        - { node: "h:3", id: c, address: "h:3", is_self: 1, slot_count: 5 }
        - { node: "h:1", id: d, address: "h:4", is_self: 0 }
        - { node: "h:2", id: d, address: "h:4", is_self: 0 }
        - { node: "h:1", id: e, address: "g:5", is_self: 0 }
        - { node: "h:2", id: e, address: "g:5", is_self: 0 }
        - { node: "h:2", id: f, address: "h:6", is_self: 0 }
    expect: [{ member: "h:3", slots: 5, nodes: 2 }]
  - name: another host starts a server on the port of the member that is left out
    given:
      config_file:
        - { node: "h:1", start_file: /h/up.sh }
        - { node: "h:2", start_file: /h/up.sh }
        - { node: "g:3", start_file: /g/up.sh }
      nodes_conf_member:
        - { node: "h:1", id: a, address: "h:1", is_self: 1 }
        - { node: "h:2", id: b, address: "h:2", is_self: 1 }
        - { node: "g:3", id: d, address: "g:3", is_self: 1 }
        - { node: "h:1", id: c, address: "h:3", is_self: 0, slot_count: 5 }
        - { node: "h:2", id: c, address: "h:3", is_self: 0, slot_count: 5 }
    expect: [{ member: "h:3" }]
  - name: a script for one node
    given:
      config_file: [{ node: "h:1", start_file: /up.sh }]
      nodes_conf_member:
        - { node: "h:1", id: a, address: "h:1", is_self: 1 }
        - { node: "h:1", id: b, address: "h:2", is_self: 0 }
    expect: []
  - name: a replica is left out
    given:
      config_file: [{ node: "h:1", start_file: /up.sh }, { node: "h:2", start_file: /up.sh }]
      nodes_conf_member:
        - { node: "h:1", id: a, address: "h:1", is_self: 1 }
        - { node: "h:2", id: b, address: "h:2", is_self: 1 }
        - { node: "h:1", id: c, address: "h:3", is_self: 0, slot_count: 0 }
        - { node: "h:2", id: c, address: "h:3", is_self: 0, slot_count: 0 }
    expect: [{ case: no_slots, member: "h:3" }]
