tests:
  - name: the seed is a name, and the map has addresses
    given:
      client_route:
        - { source: seed, observer: "h:1", node: "h:1", endpoint: db, addresses: db, certificate_fits: 1 }
        - { source: CLUSTER SLOTS, observer: "h:1", node: "h:1", endpoint: h, addresses: db, certificate_fits: 0 }
        - { source: CLUSTER SLOTS, observer: "h:1", node: "h:2", endpoint: h, addresses: h, certificate_fits: 1 }
        - { source: seed, observer: "h:3", node: "h:3", endpoint: other, addresses: h, certificate_fits: 0 }
    expect: [{ node: "h:1", endpoint: h }]
  - name: the certificate names no host that anybody uses
    given:
      client_route:
        - { source: seed, node: "h:1", endpoint: h, addresses: cluster, certificate_fits: 0 }
        - { source: CLUSTER SLOTS, node: "h:1", endpoint: h, addresses: cluster, certificate_fits: 0 }
        - { source: CLUSTER SLOTS, node: "h:2", endpoint: h, addresses: h, certificate_fits: 1 }
    expect: []
