tests:
  - name: the name of another node
    given:
      probe: [{ kind: announced-address, node: "h:1", target: "b.example:1", result: other_node }]
      config: [{ node: "h:1", name: cluster-announce-hostname, value: b.example, origin: live }]
    expect: [{ node: "h:1", how: other_node }]
  - name: the right one
    given:
      probe: [{ kind: announced-address, node: "h:1", target: "a.example:1", result: same_node }]
      config: [{ node: "h:1", name: cluster-announce-hostname, value: a.example, origin: live }]
    expect: []
  - name: clients are sent to a name where nothing listens
    given:
      probe: [{ kind: announced-address, node: "h:1", target: "b.example:1", result: refused }]
      config:
        - { node: "h:1", name: cluster-announce-hostname, value: b.example, origin: live }
        - { node: "h:1", name: cluster-preferred-endpoint-type, value: hostname, origin: live }
    expect: [{ case: preferred, how: no_answer }]
  - name: the address that fails is not the name that the node announces now
    given:
      probe: [{ kind: announced-address, node: "h:1", target: "b.example:1", result: refused }]
      config:
        - { node: "h:1", name: cluster-announce-hostname, value: a.example, origin: live }
        - { node: "h:1", name: cluster-announce-hostname, value: b.example, origin: /redis.conf }
        - { node: "h:2", name: cluster-announce-hostname, value: b.example, origin: live }
    expect: []
  - name: names are preferred only in its file and by another node
    given:
      probe: [{ kind: announced-address, node: "h:1", target: "b.example:1", result: refused }]
      config:
        - { node: "h:1", name: cluster-announce-hostname, value: b.example, origin: live }
        - { node: "h:1", name: cluster-preferred-endpoint-type, value: hostname, origin: /redis.conf }
        - { node: "h:2", name: cluster-preferred-endpoint-type, value: hostname, origin: live }
    expect: [{ node: "h:1", case: null }]
