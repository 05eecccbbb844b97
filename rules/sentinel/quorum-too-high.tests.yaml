tests:
  - name: the only Sentinel logs in, while a replica and another master refuse logins
    given:
      sentinel_master: [{ node: "s:1", name: main, master: "h:1", quorum: 2, sentinels: 1 }]
      broken_contact:
        - { origin: "h:2", target: "h:1", purpose: replication, rung: login }
        - { origin: "s:1", target: "g:1", purpose: watch, rung: login }
    expect: [{ name: main }]
