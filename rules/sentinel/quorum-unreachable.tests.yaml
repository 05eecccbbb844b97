tests:
  - name: two groups have lost their quorum, and only one has a running replica
    given:
      sentinel_master:
        - { node: "s:1", name: main, master: "h:1", sentinels: 2, quorum: 2, down: 1, has_quorum: 0 }
        - { node: "s:1", name: cart, master: "g:1", sentinels: 1, quorum: 2, down: 1, has_quorum: 0 }
      sentinel_peer:
        - { node: "s:1", name: main, peer: "t:1", down: 1 }
        - { node: "u:1", name: cart, peer: "t:1", down: 1 }
      member:
        - { node: "h:2", master: "h:1", answered: 1 }
        - { node: "h:3", master: "h:1", answered: 1 }
        - { node: "g:2", master: "g:1", answered: 0 }
      replication: [{ node: "h:2", applied_offset: 10 }, { node: "h:3", applied_offset: 20 }]
      node: [{ node: "h:2", port: 2 }, { node: "h:3", port: 3 }]
    expect: [{ name: main, replica: "h:3", port: 3 }, { name: cart, replica: null, port: null, missing: none }]
  - name: a log with three votes and no majority
    given: { reported_fault: [{ node: a, kind: no-majority, count: 3 }, { node: b, kind: exits }] }
    expect: [{ node: a, known: 6 }]
