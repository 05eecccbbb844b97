tests:
  - name: a third of all packets
    given:
      probe: [{ kind: path, node: "h:1", result: lossy, detail: 5 of 12 attempts to connect got no answer }]
      node: [{ node: "h:1", host: h, state: unresponsive }]
    expect: [{ node: "h:1" }]
  - name: a frozen process on this host, whose queue is full
    given:
      probe: [{ kind: path, node: "127.0.0.1:1", result: lossy, detail: 7 of 12 attempts to connect got no answer }]
      node: [{ node: "127.0.0.1:1", host: 127.0.0.1, state: unresponsive }]
    expect: []
  - name: most others retransmit what they send to it
    given:
      network_path:
        - { node: "h:1", peer: "h:3", sent: 100, resent: 20 }
        - { node: "h:2", peer: "h:3", sent: 100, resent: 20 }
        - { node: "h:1", peer: "h:2", sent: 100, resent: 0 }
        - { node: "h:2", peer: "h:1", sent: 100, resent: 1 }
      network_card: [{ node: "h:3", device: eth0, resent: 4 }]
      node: [{ node: "h:1" }, { node: "h:2" }, { node: "h:3" }]
    expect: [{ node: "h:3", resent: 40, sent: 200 }]
  - name: it is over
    given:
      network_path:
        - { node: "h:1", peer: "h:3", sent: 100, resent: 20 }
        - { node: "h:2", peer: "h:3", sent: 100, resent: 20 }
      network_card: [{ node: "h:3", device: eth0, resent: 0 }]
      node: [{ node: "h:1" }, { node: "h:2" }, { node: "h:3" }]
    expect: []
  - name: a frozen process
    given:
      probe: [{ kind: path, node: "h:1", result: clear, detail: none }]
      node: [{ node: "h:1", host: h, state: unresponsive }]
    expect: []
  - name: in a capture, one in twenty
    given:
      flow:
        - { kind: resp, client_host: h9, server: "h1:7001", packets: 300, retransmissions: 15, first_frame: 9 }
        - { kind: resp, client_host: h8, server: "h1:7001", packets: 100, retransmissions: 5, first_frame: 1 }
    expect: [{ case: capture, node: "h1:7001", count: 20, packets: 400, percent: 5, clients: 2 }]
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
  - name: in a capture, a client loses packets to one server only, so that the path is named
    given:
      flow:
        - { kind: resp, client_host: a, server: "b:2", packets: 300, retransmissions: 30 }
        - { kind: resp, client_host: a, server: "c:1", packets: 300, retransmissions: 0 }
        - { kind: resp, client_host: b, server: "b:1", packets: 300, retransmissions: 1 }
    expect: [{ case: path, client: a, node: "b:2", count: 30, packets: 300 }]
  - name: in a capture, a client loses packets to all its servers
    given:
      flow:
        - { kind: resp, client_host: a, server: "b:1", packets: 300, retransmissions: 15 }
        - { kind: resp, client_host: a, server: "c:1", packets: 300, retransmissions: 15 }
        - { kind: resp, client_host: d, server: "e:1", packets: 300, retransmissions: 15 }
        - { kind: resp, client_host: a, server: "f:1", packets: 20, retransmissions: 0 }
    expect: [{ case: capture, node: a, count: 30, clients: 2 }]
  - name: in a capture, a client without loss clears the link of the node
    given:
      flow:
        - { kind: resp, client_host: a, server: "n:1", packets: 900, retransmissions: 25 }
        - { kind: resp, client_host: z, server: "n:1", packets: 900, retransmissions: 25 }
        - { kind: resp, client_host: c, server: "n:1", packets: 90000, retransmissions: 0 }
    expect: [{ case: path, client: a, node: "n:1" }, { case: path, client: z, node: "n:1" }]
  - name: in a capture, the bus connections of two nodes share one path
    given:
      flow:
        - { kind: bus, bus_messages: 9, client_host: a, server: "b:10001", packets: 300, retransmissions: 15 }
        - { kind: bus, bus_messages: 9, client_host: b, server: "a:10001", packets: 300, retransmissions: 15 }
        - { kind: resp, client_host: b, server: "b:2", packets: 300, retransmissions: 20 }
      bus_node: [{ host: a, node: "a:1" }, { host: b, node: "b:1" }]
    expect: [{ case: path, client: b, node: "a:1", count: 30 }, { case: path, node: "b:2" }]
  - name: in a capture, one server has disappeared, and another loses most packets
    given:
      flow:
        - { kind: resp, client_host: a, server: "b:1", packets: 90, retransmissions: 12, client_unheard_s: 9,
            server_unheard_s: 0 }
        - { kind: resp, client_host: a, server: "b:1", packets: 90, retransmissions: 12, client_unheard_s: 9,
            server_unheard_s: 0 }
        - { kind: resp, client_host: a, server: "c:1", packets: 90, retransmissions: 50, client_unheard_s: 3,
            server_unheard_s: 0 }
    expect: [{ case: path, node: "c:1" }]
  - name: only rcdoctor's own connections lose packets
    given:
      node: [{ node: "h:1", host: h, state: answered }]
      probe: [{ kind: path, node: "h:1", result: lossy }]
    expect: [{ case: from_here }]
