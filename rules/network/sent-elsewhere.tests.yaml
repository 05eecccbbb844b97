tests:
  - name: a tunnel's network overlaps
    given:
      network_path:
        - { node: "b:7000", peer: "d:7000", device: tun0, home: eth0, near: 1, route: 10.0.0.4/30 dev tun0 }
        - { node: "b:7000", peer: "c:7000", device: eth0, home: eth0, near: 1, route: 10.0.0.0/24 dev eth0 }
      broken_connection:
        - { origin: "d:7000", target: "b:7000", purpose: bus, layer: packets, result: timed_out, source: x }
      node: [{ node: "d:7000", host: d }]
      host_process: [{ node: "b:7000", machine: db2 }]
    expect: [{ node: "b:7000", peers: 1, how: interface, removable: 0 }]
  - name: a route that an admin left
    given:
      network_path: [{ node: "b:7000", peer: "d:7000", home: eth0, near: 1, route: blackhole 10.0.0.4 }]
      broken_connection:
        - { origin: "d:7000", target: "b:7000", purpose: bus, layer: packets, result: timed_out, source: x }
      node: [{ node: "d:7000", host: d }]
    expect: [{ node: "b:7000", how: blackhole, wrong_route: blackhole 10.0.0.4 }]
  - name: two hosts have one address
    given:
      network_path: [{ node: "b:7000", peer: "d:7000", device: eth0, home: eth0, near: 1, card: "02:00", route: x }]
      network_card: [{ node: "d:7000", device: eth0, card: "02:07" }]
      broken_connection: [{ origin: "b:7000", target: "d:7000", purpose: bus, layer: data, result: silent, source: x }]
      node: [{ node: "d:7000", host: d }]
    expect: [{ node: "b:7000", card: "02:00", real_card: "02:07" }]
  - name: another path that works, and a broken one that is routed correctly
    given:
      network_path:
        - { node: "b:7000", peer: "d:7000", device: eth1, home: eth0, near: 0, route: x }
        - { node: "b:7000", peer: "c:7000", device: eth0, home: eth0, near: 1, card: "02:07", route: x }
      network_card: [{ node: "c:7000", device: eth0, card: "02:07" }]
      broken_connection:
        - { origin: "b:7000", target: "c:7000", purpose: bus, layer: packets, result: timed_out, source: x }
      node: [{ node: "d:7000", host: d }, { node: "c:7000", host: c }]
    expect: []
  - name: a dead node has a local route, and a node on a second network rejects AUTH
    given:
      network_path:
        - { node: "a:1", peer: "b:1", device: lo, home: eth0, route: local 10.0.0.2 dev lo }
        - { node: "a:1", peer: "c:1", device: eth1, home: eth0, route: 10.1.0.0/24 dev eth1 }
      broken_connection: [{ origin: "a:1", target: "b:1", layer: packets }, { origin: "a:1", target: "c:1",
          layer: login }]
      node: [{ node: "b:1", state: refused }, { node: "c:1", state: answered }]
    expect: []
  - name: default routes, local routes and the route to a wrong MAC address are not deleted
    given:
      node: [{ node: "d:1", host: d, state: answered }]
      network_card: [{ node: "d:1", card: aa }]
      network_path:
        - { node: "a:1", peer: "d:1", home: eth0, device: eth1, route: default via 10.0.0.1 }
        - { node: "b:1", peer: "d:1", home: eth0, device: lo, route: local 10.0.0.4 }
        - { node: "c:1", peer: "d:1", home: eth0, device: eth0, route: 10.0.0.0/24, near: 1, card: bb }
      broken_connection:
        - { origin: "a:1", target: "d:1", layer: packets }
        - { origin: "b:1", target: "d:1", layer: packets }
        - { origin: "c:1", target: "d:1", layer: packets }
    expect: [{ removable: 0 }, { removable: 0 }, { removable: 0 }]
  - name: a peer is reached over a VPN, and its firewall blocks only its bus port
    given:
      network_path: [{ node: "a:1", peer: "b:1", device: wg0, home: eth0, route: "10.8.0.0/24 dev wg0" }]
      broken_connection: [{ origin: "a:1", target: "b:1", purpose: bus, layer: packets }]
      node: [{ node: "b:1", host: b, state: answered }]
      probe: [{ kind: peer-client-port, origin: "a:1", node: "b:1", result: open }]
    expect: []
  - name: a peer that is reached over a VPN does not respond at all, so the route may be right
    given:
      network_path: [{ node: "a:1", peer: "b:1", device: wg0, home: eth0, route: "10.8.0.0/24 dev wg0" }]
      broken_connection: [{ origin: "a:1", target: "b:1", purpose: bus, layer: packets }]
      node: [{ node: "b:1", host: b, state: answered }]
      probe:
        - { kind: peer-client-port, origin: "a:1", node: "b:1", result: timed_out }
        - { kind: peer-client-port, origin: "a:1", node: "c:1", result: open }
        - { kind: peer-client-port, origin: "c:1", node: "b:1", result: open }
    expect: [{ case: unusual, removable: 0 }]
  - name: in a network with proxy ARP, one host blocks its bus port, and another is down
    given:
      network_path:
        - { node: "a:1", peer: "b:1", device: eth0, home: eth0, near: 1, card: proxy }
        - { node: "a:1", peer: "c:1", device: eth0, home: eth0, near: 1, card: proxy }
      network_card: [{ node: "b:1", card: bb }, { node: "c:1", card: cc }]
      broken_connection:
        - { origin: "a:1", target: "b:1", purpose: bus, layer: packets }
        - { origin: "a:1", target: "c:1", purpose: bus, layer: packets }
      node: [{ node: "b:1", state: answered }, { node: "c:1", state: timed_out }]
      probe: [{ kind: peer-client-port, origin: "a:1", node: "b:1", result: open }]
    expect: []
