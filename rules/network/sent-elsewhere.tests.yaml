tests:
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
