tests:
  - name: the only Sentinel authenticates, while a replica and another master reject AUTH
    given:
      sentinel_master: [{ node: "s:1", name: main, master: "h:1", quorum: 2, sentinels: 1 }]
      broken_connection:
        - { origin: "h:2", target: "h:1", purpose: replication, layer: login }
        - { origin: "s:1", target: "g:1", purpose: watch, layer: login }
    expect: [{ name: main }]
