tests:
  - name: left from an attempt
    given:
      node:
        - { node: "h:9001", state: answered, known_nodes: 1, slots_owned: 5461, keys: 0 }
        - { node: "h:9002", state: answered, known_nodes: 1, slots_owned: 0 }
    expect: [{ node: "h:9001", slots_owned: 5461 }]
  - name: a cluster of one
    given: { node: [{ node: "h:9001", state: answered, known_nodes: 1, slots_owned: 16384 }] }
    expect: []
  - name: a member of a cluster
    given: { node: [{ node: "h:9001", state: answered, known_nodes: 6, slots_owned: 5461 }] }
    expect: []
  - name: stated in pasted text or a log (not-empty)
    given:
      reported_fault:
        - { node: "h:1", kind: not-empty, text: x }
        - { node: "h:9", kind: other, text: x }
    expect: [{ case: reported, node: "h:1" }]
