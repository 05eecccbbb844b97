tests:
  - name: in a capture, few, a small share
    given:
      flow:
        - { kind: resp, client_host: h9, server: "h1:7001", packets: 300, retransmissions: 19, first_frame: 1 }
        - { kind: resp, client_host: h9, server: "h2:7001", packets: 30000, retransmissions: 20, first_frame: 1 }
    expect: []
  - name: only its own bus links count as affected, and only its own interface is quoted
    given:
      probe: [{ kind: path, node: "h:2", result: lossy }, { kind: path, node: "localhost:1", result: lossy }]
      node: [{ node: "h:2", host: h }, { node: "localhost:1", host: localhost }]
      network_card: [{ node: "h:1", device: eth1 }]
      broken_connection:
        - { origin: "h:1", target: "h:2", purpose: bus }
        - { origin: "h:1", target: "h:2", purpose: replication }
        - { origin: "h:1", target: "h:3", purpose: bus }
        - { origin: rcdoctor, target: "h:2", purpose: bus }
    expect: [{ node: "h:2", peers: 1, device: null }]
  - name: in a capture, a bus connection that never carried a message
    given: { flow: [{ kind: bus, bus_messages: 0, client_host: a, server: "b:1", packets: 40, retransmissions: 30 }] }
    expect: []
  - name: in a capture, a client loses packets to one server only, so that the server is named
    given:
      flow:
        - { kind: resp, client_host: a, server: "b:2", packets: 300, retransmissions: 30 }
        - { kind: resp, client_host: a, server: "c:1", packets: 300, retransmissions: 0 }
        - { kind: resp, client_host: b, server: "b:1", packets: 300, retransmissions: 1 }
    expect: [{ node: "b:2", count: 30, packets: 300 }]
  - name: in a capture, the losses are spread over unrelated machines
    given:
      flow:
        - { kind: resp, client_host: a, server: "b:1", packets: 300, retransmissions: 15 }
        - { kind: resp, client_host: a, server: "c:1", packets: 300, retransmissions: 15 }
        - { kind: resp, client_host: d, server: "e:1", packets: 300, retransmissions: 15 }
    expect: []
