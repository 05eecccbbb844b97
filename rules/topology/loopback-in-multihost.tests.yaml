tests:
  - name: one node was added by 127.0.0.1
    given:
      placement: [{ node: "127.0.0.1:7000", loopback: 1 }, { node: "10.0.0.2:7000", loopback: 0 }]
    expect: [{ node: "127.0.0.1:7000", other: "10.0.0.2:7000" }]
  - name: a lab, all on loopback
    given:
      placement: [{ node: "127.0.0.1:7000", loopback: 1 }, { node: "127.0.0.1:7001", loopback: 1 }]
    expect: []
  - name: rcdoctor came by loopback, the others know a real address
    given:
      placement: [{ node: "127.0.0.1:7000", loopback: 0 }, { node: "10.0.0.2:7000", loopback: 0 }]
    expect: []
  - name: the example is a real address, although the loopback address sorts first
    given:
      placement: [{ node: "127.0.0.1:1", loopback: 1 }, { node: "192.168.0.2:1", loopback: 0 }]
    expect: [{ other: "192.168.0.2:1" }]
  - name: a cluster that was created on 127.0.0.1 is scanned from another host; one node is behind NAT, one has TLS
    given:
      outlook: [{ question: clients, obstacle: no_route, node: "10.0.0.1:1", value: "127.0.0.1:1", mitigated: 0 }]
      probe:
        - { kind: announced-address, node: "10.0.0.1:1", target: "127.0.0.1:1", ok: 0 }
        - { kind: announced-address, node: "10.0.0.1:2", target: "127.0.0.1:2", ok: 0 }
        - { kind: announced-address, node: "10.0.0.1:3", target: "127.0.0.1:3", ok: 0 }
      advertised_endpoint:
        - { node: "10.0.0.1:1", endpoint: 127.0.0.1, port: 1, observers: 3 }
        - { node: "10.0.0.1:2", endpoint: 127.0.0.1, port: 2, observers: 3 }
        - { node: "10.0.0.1:3", endpoint: 127.0.0.1, port: 3, observers: 3 }
      certificate: [{ node: "10.0.0.1:3" }]
      node:
        - { node: "10.0.0.1:1", host: 10.0.0.1, forwarded: 0 }
        - { node: "10.0.0.1:2", host: 10.0.0.1, forwarded: 1 }
        - { node: "10.0.0.1:3", host: 10.0.0.1, forwarded: 0 }
      config:
        - { node: "10.0.0.1:1", name: cluster-announce-ip, value: "", origin: live }
        - { node: "10.0.0.1:2", name: cluster-announce-ip, value: "", origin: live }
    expect:
      - { node: "10.0.0.1:1", repaired: "10.0.0.1:1", node_ip: 10.0.0.1 }
      - { node: "10.0.0.1:2", repaired: null }
      - { node: "10.0.0.1:3", case: certificate }
  - name: clients on the host of the nodes are working
    given:
      outlook: [{ question: clients, obstacle: no_route, node: "10.0.0.1:1", value: "127.0.0.1:1", mitigated: 1 }]
      probe:
        - { kind: announced-address, node: "10.0.0.1:1", target: "127.0.0.1:1", ok: 0 }
      advertised_endpoint:
        - { node: "10.0.0.1:1", endpoint: 127.0.0.1, port: 1, observers: 3 }
      node: [{ node: "10.0.0.1:1", host: 10.0.0.1, forwarded: 0 }]
    expect: [{ case: local_clients }]
  - name: the scan runs on the host of the nodes, and names its network address
    given:
      outlook: [{ question: clients, node: "10.0.0.1:1", mitigated: 0 }]
      probe:
        - { kind: announced-address, node: "10.0.0.1:1", target: "127.0.0.1:1", ok: 1 }
      advertised_endpoint:
        - { node: "10.0.0.1:1", endpoint: 127.0.0.1, port: 1, observers: 3 }
      node: [{ node: "10.0.0.1:1", host: 10.0.0.1, forwarded: 0 }]
    expect: []
  - name: the masters are repaired, and a replica still announces loopback
    given:
      probe:
        - { kind: announced-address, node: "10.0.0.1:4", target: "127.0.0.1:4", ok: 0 }
      advertised_endpoint:
        - { node: "10.0.0.1:4", endpoint: 127.0.0.1, port: 4, observers: 3 }
      node: [{ node: "10.0.0.1:4", host: 10.0.0.1, forwarded: 0 }]
    expect: [{ node: "10.0.0.1:4", severity: warning }]
