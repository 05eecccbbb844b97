tests:
  - name: a third node redirects the client back, and two nodes disagree about another slot
    given:
      redirect:
        - { node: "h:1", client: c, kind: ask, slot: 5, target: "h:2" }
        - { node: "h:3", client: c, kind: moved, slot: 5, target: "h:1" }
        - { node: "h:1", client: c, kind: moved, slot: 6, target: "h:2" }
        - { node: "h:2", client: c, kind: moved, slot: 6, target: "h:1" }
    expect: []
