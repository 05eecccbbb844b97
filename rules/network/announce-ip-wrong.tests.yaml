tests:
  - name: nothing answers there, and the peers have lost their links
    given:
      address_claim: [{ id: aa, node: "h:9001", address: "x:9001", own: 0, result: timed_out }]
      node: [{ node: "h:9001", host: h, id: aa, state: answered, forwarded: 0 }]
      member: [{ id: aa, observers: 5, fail_votes: 0, pfail_votes: 0, disconnected_votes: 3 }]
      config: [{ node: "h:9001", name: cluster-announce-ip, value: x, origin: live }]
    expect: [{ node: "h:9001", claimed: "x:9001", announced: x, case: null, severity: error }]
  - name: another node answers there
    given:
      address_claim: [{ id: aa, node: "h:9001", address: "x:9001", own: 0, result: other_node, answers_id: bb }]
      node: [{ node: "h:9001", host: h, state: answered }]
      config: [{ node: "h:9001", name: cluster-announce-ip, value: x, origin: live }]
    expect: [{ node: "h:9001", answers_id: bb }]
  - name: another route to the same node
    given:
      address_claim: [{ id: aa, node: "h:9001", address: "x:9001", own: 0, result: same_node, answers_id: aa }]
      node: [{ node: "h:9001", host: h, state: answered }]
      config: [{ node: "h:9001", name: cluster-announce-ip, value: x, origin: live }]
    expect: []
  - name: nothing is announced
    given:
      address_claim: [{ id: aa, node: "h:9001", address: "x:9001", own: 0, result: timed_out }]
      node: [{ node: "h:9001", id: aa, state: answered }]
      config: [{ node: "h:9001", name: cluster-announce-ip, value: "", origin: live }]
    expect: []
  - name: nothing answers at the announced port
    given:
      address_claim: [{ id: aa, node: "h:9001", address: "h:9999", own: 0, result: timed_out }]
      node: [{ node: "h:9001", port: 9001, state: answered, forwarded: 0 }]
      config: [{ node: "h:9001", name: cluster-announce-port, value: "9999", origin: live }]
    expect: [{ case: port, node: "h:9001", claimed: "h:9999", announced: "9999" }]
  # The handshakes never complete (observed with Redis 7.0.15 and Valkey 9.1.0 in three network namespaces).
  - name: containers announce loopback
    given:
      container:
        - { node: "a:1", cluster_enabled: 1, announces: loopback, source: "c:2" }
        - { node: "b:1", cluster_enabled: 0, announces: loopback }
        - { node: "c:1", cluster_enabled: 1, announces: outside }
    expect: [{ case: container_loopback, node: "a:1", place: "c:2" }]
  - name: in a capture, a wrong address
    given:
      bus_node: [{ node: "10.9.9.9:7001", announced_ip: 10.9.9.9, host: h1, last_frame: 50 }]
      connect_failure:
        - { client: h2, server: "10.9.9.9:17001", node: "10.9.9.9:7001", server_host: 10.9.9.9, count: 3, syns: 3,
            first_frame: 9, bus: 1 }
    expect:
      - { case: capture, node: "10.9.9.9:7001", announced: "10.9.9.9:17001", real: h1, client: h2, count: 3,
          wrong_ip: 1, real_node: "h1:7001", client_effect: none }
  - name: Valkey announces a wrong port for clients, another node an address of another network, a third a right one
    given:
      address_claim:
        - { id: aa, node: "h:1", address: "h:9", own: 0, result: refused }
        - { id: bb, node: "h:2", address: "out:2", own: 0, result: timed_out }
        - { id: cc, node: "h:3", address: "out:3", own: 0, result: same_node, answers_id: cc }
        - { id: dd, node: "h:4", address: "old:4", own: 0, result: refused }
      config:
        - { node: "h:1", name: cluster-announce-client-port, value: "9", origin: live }
        - { node: "h:2", name: cluster-announce-client-ipv4, value: out, origin: live }
        - { node: "h:3", name: cluster-announce-client-ipv4, value: out, origin: live }
        - { node: "h:4", name: cluster-announce-client-port, value: "0", origin: live }
        - { node: "h:4", name: cluster-announce-client-port, value: "7", origin: /c }
        - { node: "h:4", name: hz, value: "10", origin: live }
    expect: [{ node: "h:1", case: for_clients, severity: null }, { node: "h:2", severity: warning }]
  - name: one node is reached directly, and the route to the other is unknown
    given:
      address_claim:
        - { id: aa, node: "h:1", address: "h:8", result: refused }
        - { id: bb, node: "h:2", address: "h:9", result: refused }
      node: [{ node: "h:1", port: 1, state: answered, forwarded: 0 }, { node: "h:2", port: 2, state: answered }]
      config:
        - { node: "h:1", name: cluster-announce-port, value: "8", origin: live }
        - { node: "h:2", name: cluster-announce-port, value: "9", origin: live }
    expect: [{ node: "h:1", severity: error }, { node: "h:2", case: from_here, severity: null }]
  - name: in a capture, a wrong port, and a bus port that says nothing of the true one
    given:
      bus_node: [{ node: "h1:7009", bus_port: 12001, host: h1, last_frame: 50 }]
      connect_failure:
        - { client: h2, server: "h1:7009", server_host: h1, outcome: refused, count: 9, syns: 9, first_frame: 9 }
      flow: [{ server: "h1:2001", kind: resp, server_bytes: 0 }, { server: "h1:7002", kind: resp, server_bytes: 9 }]
    expect: [{ node: "h1:7009", real: h1 }]
  - name: in a capture, a wrong address, and the node answers at the true one
    given:
      bus_node: [{ node: "10.9.9.9:7001", announced_ip: 10.9.9.9, host: h1, last_frame: 50 }]
      connect_failure:
        - { client: h2, server: "10.9.9.9:17001", node: "10.9.9.9:7001", server_host: 10.9.9.9, count: 3, syns: 3,
            first_frame: 9 }
      flow: [{ server: "h1:7001", kind: resp, server_bytes: 9 }]
    expect: [{ real: "h1:7001" }]
  - name: in a capture, NAT that works, the true address, few failures
    given:
      bus_node:
        - { node: "10.9.9.9:7001", announced_ip: 10.9.9.9, host: h1, last_frame: 50 }
        - { node: "h2:7001", announced_ip: h2, host: h2, last_frame: 50 }
        - { node: "10.9.9.8:7001", announced_ip: 10.9.9.8, host: h3, last_frame: 50 }
      connect_failure:
        - { client: h1, server: "h2:17001", node: "h2:7001", server_host: h2, count: 9, syns: 9, first_frame: 9 }
        - { client: h1, server: "10.9.9.8:17001", node: "10.9.9.8:7001", server_host: 10.9.9.8, count: 2, syns: 2,
            first_frame: 9 }
    expect: []
  - name: in a capture, its client port there
    given:
      bus_node: [{ node: "10.9.9.9:7001", announced_ip: 10.9.9.9, host: h1, last_frame: 50 }]
      connect_failure:
        - { client: h2, server: "10.9.9.9:7001", server_host: 10.9.9.9, count: 1, syns: 4, first_frame: 9 }
    expect: [{ node: "10.9.9.9:7001", count: 1 }]
  - name: in a capture, another server of the host is down
    given:
      bus_node: [{ node: "10.9.9.9:7001", announced_ip: 10.9.9.9, host: h1, last_frame: 50 }]
      connect_failure:
        - { client: h2, server: "10.9.9.9:7002", server_host: 10.9.9.9, count: 9, syns: 9, first_frame: 9 }
    expect: []
  - name: in a capture, the bus port of the node at the host that it speaks from
    given:
      bus_node: [{ node: "10.9.9.9:7001", announced_ip: 10.9.9.9, host: h1, last_frame: 50 }]
      connect_failure:
        - { client: h2, server: "h1:17001", node: "10.9.9.9:7001", server_host: h1, count: 9, syns: 9, first_frame: 9 }
    expect: []
  - name: in a capture, a port where nobody listens, while the node speaks
    given:
      bus_node: [{ node: "h1:16312", bus_port: 26302, host: h1, last_frame: 50 }]
      connect_failure:
        - { client: h2, server: "h1:16312", server_host: h1, outcome: refused, count: 9, syns: 9, first_frame: 9 }
      flow: [{ server: "h1:16302", kind: resp, server_bytes: 9 }]
    expect: [{ node: "h1:16312", announced: "h1:16312", real: "h1:16302", count: 9 }]
  - name: in a capture, the usual port of a node that was restarted, one that is back, one that is down, no answer
    given:
      bus_node:
        - { node: "h1:7001", bus_port: 17001, host: h1, last_frame: 50 }
        - { node: "h2:7001", bus_port: 17002, host: h2, last_frame: 50 }
        - { node: "h3:7001", bus_port: 17002, host: h3, last_frame: 8 }
        - { node: "h4:7001", bus_port: 17002, host: h4, last_frame: 50 }
      connect_failure:
        - { client: h9, server: "h1:7001", server_host: h1, outcome: refused, count: 9, syns: 9, first_frame: 9 }
        - { client: h9, server: "h2:7001", server_host: h2, outcome: refused, count: 9, syns: 9, first_frame: 9 }
        - { client: h9, server: "h3:7001", server_host: h3, outcome: refused, count: 9, syns: 9, first_frame: 9 }
        - { client: h9, server: "h4:7001", server_host: h4, outcome: unanswered, count: 9, syns: 9, first_frame: 9 }
      flow: [{ server: "h2:7001", kind: resp, last_frame: 40 }]
    expect: []
  - name: an old address of a node that announces one only in its file, beside a node behind NAT
    given:
      address_claim: [{ id: aa, node: "h:1", address: "old:1", result: timed_out }]
      node: [{ node: "h:1", state: answered }, { node: "h:2", state: answered }]
      config:
        - { node: "h:1", name: cluster-announce-ip, value: x, origin: /redis.conf }
        - { node: "h:2", name: cluster-announce-ip, value: y, origin: live }
    expect: []
  - name: a node announces the address at which it was scanned, and a later connection times out
    given:
      address_claim: [{ id: aa, node: "h:1", address: "h:1", result: timed_out }]
      node: [{ node: "h:1", state: answered }]
      config: [{ node: "h:1", name: cluster-announce-ip, value: h, origin: live }]
    expect: []
  - name: in a capture, the announced port worked until it was changed, and other ports still do
    given:
      bus_node: [{ node: "h:7009", bus_port: 17001, host: h, last_frame: 50 }]
      connect_failure: [{ client: c, server: "h:7009", outcome: refused, count: 9, syns: 9, first_frame: 9 }]
      flow: [{ server: "h:7009", kind: resp, last_frame: 4 }, { server: "h:7002", kind: resp, last_frame: 40 }]
    expect: [{ node: "h:7009" }]
  - name: in a capture, a bus port below 10000 says nothing of the client port
    given:
      bus_node: [{ node: "h:7001", bus_port: 7002, host: h, last_frame: 50 }]
      connect_failure: [{ client: c, server: "h:7001", outcome: refused, count: 9, syns: 9, first_frame: 9 }]
    expect: []
  - name: through a tunnel, while the peers' links are down
    given:
      address_claim: [{ id: aa, node: "h:9001", address: "x:9002", own: 0, result: refused }]
      node: [{ node: "h:9001", host: h, port: 9001, state: answered, forwarded: 1 }]
      member: [{ id: aa, observers: 5, fail_votes: 0, pfail_votes: 0, disconnected_votes: 0 }]
      bus_silence: [{ observer: "h:9003", node: "h:9001" }]
      config:
        - { node: "h:9001", name: cluster-announce-ip, value: x, origin: live }
        - { node: "h:9001", name: cluster-announce-port, value: "9002", origin: live }
    expect: [{ node: "h:9001", setting: cluster-announce-ip, severity: error }]
  - name: rcdoctor is in a management network, and the peers reach the announced address
    given:
      node: [{ node: "10.7.0.1:1", host: 10.7.0.1, port: 1, state: answered, forwarded: 0 }]
      member: [{ id: aa, observers: 2, fail_votes: 0, pfail_votes: 0, disconnected_votes: 0 }]
      address_claim: [{ id: aa, node: "10.7.0.1:1", address: "10.9.0.1:1", result: unreachable }]
      config: [{ node: "10.7.0.1:1", name: cluster-announce-ip, value: 10.9.0.1, origin: live }]
    expect: [{ case: from_here, severity: null, client_effect: null }]
  - name: one host name leads to another node, and one to a loopback address of this host
    given:
      node:
        - { node: "h:1", host: h, port: 1, state: answered, forwarded: 0 }
        - { node: "g:1", host: g, port: 1, state: answered, forwarded: 0 }
      address_claim:
        - { id: aa, node: "h:1", address: "a.example:1", result: other_node, answers_id: cc }
        - { id: bb, node: "g:1", address: "b.example:1", result: refused }
      config:
        - { node: "h:1", name: cluster-announce-hostname, value: a.example, origin: live }
        - { node: "h:1", name: cluster-announce-ip, value: 10.0.0.1, origin: live }
        - { node: "g:1", name: cluster-announce-hostname, value: b.example, origin: live }
    expect: [{ case: hostname, node: "h:1", severity: error }, { case: hostname, node: "g:1", severity: null }]
  - name: in a capture, a node behind NAT goes down
    given:
      bus_node: [{ node: "10.9.9.9:7001", announced_ip: 10.9.9.9, host: h1, last_frame: 8 }]
      connect_failure:
        - { client: h2, server: "10.9.9.9:17001", node: "10.9.9.9:7001", server_host: 10.9.9.9, syns: 9,
            first_frame: 9 }
      flow: [{ server: "10.9.9.9:17001", kind: bus, server_bytes: 9 }]
    expect: []
