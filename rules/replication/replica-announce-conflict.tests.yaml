tests:
  - name: another address
    given:
      config:
        - { node: "h:9004", name: replica-announce-ip, value: x, origin: live }
        - { node: "h:9004", name: cluster-announce-ip, value: y, origin: live }
      node: [{ node: "h:9004", host: h, port: 9004, known_nodes: 6 }]
    expect: [{ node: "h:9004", value: x, cluster_value: y }]
  - name: its real port
    given:
      config:
        - { node: "h:9004", name: replica-announce-port, value: "9004", origin: live }
        - { node: "h:9004", name: cluster-announce-port, value: "0", origin: live }
      node: [{ node: "h:9004", host: h, port: 9004, known_nodes: 6 }]
    expect: []
  - name: not set
    given:
      config:
        - { node: "h:9004", name: replica-announce-ip, value: "", origin: live }
        - { node: "h:9004", name: cluster-announce-ip, value: x, origin: live }
      node: [{ node: "h:9004", host: h, port: 9004, known_nodes: 6 }]
    expect: []
  - name: each node agrees with itself, whatever its file says, and a new node has not joined yet
    given:
      config:
        - { node: "h:1", name: replica-announce-ip, value: x, origin: live }
        - { node: "h:1", name: replica-announce-ip, value: old, origin: /1.conf }
        - { node: "h:1", name: cluster-announce-ip, value: x, origin: live }
        - { node: "h:1", name: cluster-announce-ip, value: old, origin: /1.conf }
        - { node: "h:1", name: cluster-announce-port, value: "7000", origin: live }
        - { node: "new:1", name: replica-announce-ip, value: x, origin: live }
        - { node: "new:1", name: cluster-announce-ip, value: z, origin: live }
      node: [{ node: "h:1", host: h, port: 1, known_nodes: 6 }, { node: "new:1", host: new, port: 1, known_nodes: 1 }]
    expect: []
