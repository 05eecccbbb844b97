tests:
  - name: two of three on one of three hosts
    given:
      placement:
        - { node: "a:1", machine: a, owner: 1 }
        - { node: "a:2", machine: a, owner: 1 }
        - { node: "b:1", machine: b, owner: 1 }
        - { node: "c:1", machine: c, owner: 0 }
    expect: [{ machine: a, here: 2, owners: 3 }]
  - name: half of four is as bad
    given:
      placement:
        - { node: "a:1", machine: a, owner: 1 }
        - { node: "a:2", machine: a, owner: 1 }
        - { node: "b:1", machine: b, owner: 1 }
        - { node: "c:1", machine: c, owner: 1 }
    expect: [{ machine: a, here: 2 }]
  - name: one on each
    given:
      placement:
        - { node: "a:1", machine: a, owner: 1 }
        - { node: "b:1", machine: b, owner: 1 }
        - { node: "c:1", machine: c, owner: 1 }
    expect: []
  - name: all on one host, a lab
    given:
      placement:
        - { node: "a:1", machine: a, owner: 1 }
        - { node: "a:2", machine: a, owner: 1 }
        - { node: "a:3", machine: a, owner: 1 }
    expect: []
  - name: the replicas share a host with one master
    given:
      placement:
        - { node: "a:1", machine: a, owner: 1 }
        - { node: "a:2", machine: a, owner: 0 }
        - { node: "b:1", machine: b, owner: 1 }
        - { node: "c:1", machine: c, owner: 1 }
    expect: []
