tests:
  - name: one Sentinel has no peers, and the lists of the others are missing
    given:
      sentinel: [{ node: "s:1", id: aa }, { node: "s:2", id: bb }, { node: "s:3", id: cc }]
      sentinel_master:
        - { node: "s:1", name: main, master: "h:1" }
        - { node: "s:2", name: main, master: "h:1" }
        - { node: "s:3", name: main, master: "h:1" }
      collection:
        - { node: "s:1", collector: SENTINEL MASTERS, status: ok }
        - { node: "s:2", collector: SENTINEL MASTERS, status: timed_out }
        - { node: "s:3", collector: SENTINEL MASTERS, status: denied }
    expect: [{ node: "s:1" }]
  - name: two names for one master
    given:
      sentinel: [{ node: "s:1", id: aa }, { node: "s:2", id: bb }]
      sentinel_master: [{ node: "s:1", name: main, master: "h:1" }, { node: "s:2", name: cache, master: "h:1" }]
      sentinel_peer: [{ node: "s:2", name: cache, peer: "s:1", peer_id: aa }]
    expect: [{ node: "s:1", name: main, master: "h:1", unknown: 1, other: "s:2", other_name: cache, why: names }]
  - name: they watch different masters
    given:
      sentinel: [{ node: "s:1", id: aa }, { node: "s:2", id: bb }]
      sentinel_master: [{ node: "s:1", name: main, master: "h:1" }, { node: "s:2", name: main, master: "h:2" }]
    expect: []
  - name: each knows the other
    given:
      sentinel: [{ node: "s:1", id: aa }, { node: "s:2", id: bb }]
      sentinel_master: [{ node: "s:1", name: main, master: "h:1" }, { node: "s:2", name: main, master: "h:1" }]
      sentinel_peer:
        - { node: "s:1", name: main, peer: "s:2", peer_id: bb }
        - { node: "s:2", name: main, peer: "g:1", peer_id: aa }
    expect: []
  - name: they know each other for another master, and one knows a third one
    given:
      sentinel: [{ node: "s:1", id: aa }, { node: "s:2", id: bb }]
      sentinel_master: [{ node: "s:1", name: main, master: "h:1" }, { node: "s:2", name: main, master: "h:1" }]
      sentinel_peer:
        - { node: "s:1", name: cache, peer: "s:2", peer_id: bb }
        - { node: "s:3", name: main, peer: "s:2", peer_id: bb }
        - { node: "s:1", name: main, peer: "s:3", peer_id: cc }
        - { node: "s:2", name: main, peer: "s:1", peer_id: aa }
    expect: [{ node: "s:1", other: "s:2", why: no_hello }]
