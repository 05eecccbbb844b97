tests:
  - name: as many as there are will do
    given: { sentinel_master: [{ node: "s:1", name: main, master: "h:1", quorum: 3, sentinels: 3 }] }
    expect: []
  - name: it hears of nobody, since the master refuses its password
    given:
      sentinel_master: [{ node: "s:1", name: main, master: "h:1", quorum: 2, sentinels: 1 }]
      broken_connection: [{ origin: "s:1", target: "h:1", purpose: watch, layer: login, result: no_password }]
    expect: []
  - name: another Sentinel is refused
    given:
      sentinel_master: [{ node: "s:1", name: main, master: "h:1", quorum: 4, sentinels: 3 }]
      broken_connection: [{ origin: "s:2", target: "h:1", purpose: watch, layer: login, result: no_password }]
    expect: [{ name: main, quorum: 4, sentinels: 3, majority: 2, nodes: "s:1" }]
  - name: files with a quorum of four, in a compose file and in a directory
    given:
      sentinel_monitor:
        - { node: "s:1", deployment: c, name: a, quorum: 4, sentinels: 3, all_known: 1 }
        - { node: "t:1", deployment: f, name: b, quorum: 4, sentinels: 3, all_known: 0 }
    expect: [{ case: in_files, name: a, assumption: null }, { case: in_files, name: b, assumption: no_other_sentinels }]
  - name: the file of one Sentinel, and files that reach their quorum
    given:
      sentinel_monitor: [{ name: a, quorum: 2, sentinels: 1 }, { name: b, quorum: 3, sentinels: 3 }]
    expect: []
  - name: one container that can't be scaled
    given: { sentinel_monitor: [{ name: a, quorum: 2, sentinels: 1, all_known: 1 }] }
    expect: [{ case: in_files, assumption: no_other_sentinels }]
  - name: the only Sentinel authenticates, while a replica and another master reject AUTH
    given:
      sentinel_master: [{ node: "s:1", name: main, master: "h:1", quorum: 2, sentinels: 1 }]
      broken_connection:
        - { origin: "h:2", target: "h:1", purpose: replication, layer: login }
        - { origin: "s:1", target: "g:1", purpose: watch, layer: login }
    expect: [{ name: main }]
