tests:
  - name: a dead node has a local route, and a node on a second network refuses the login
    given:
      network_path:
        - { node: "a:1", peer: "b:1", device: lo, home: eth0, route: local 10.0.0.2 dev lo }
        - { node: "a:1", peer: "c:1", device: eth1, home: eth0, route: 10.1.0.0/24 dev eth1 }
      broken_connection: [{ origin: "a:1", target: "b:1", layer: packets }, { origin: "a:1", target: "c:1",
          layer: login }]
      node: [{ node: "b:1", state: refused }, { node: "c:1", state: answered }]
    expect: []
