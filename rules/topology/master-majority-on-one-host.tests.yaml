tests:
  - name: the replicas share a host with one master
    given:
      placement:
        - { node: "a:1", machine: a, owner: 1 }
        - { node: "a:2", machine: a, owner: 0 }
        - { node: "b:1", machine: b, owner: 1 }
        - { node: "c:1", machine: c, owner: 1 }
    expect: []
