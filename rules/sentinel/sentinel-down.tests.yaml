tests:
  - name: the others hear from it
    given:
      node: [{ node: "s:3", state: refused }]
      sentinel_master: [{ node: "s:1", name: main, master: "h:1", sentinels: 3 }]
      sentinel_peer: [{ node: "s:1", name: main, peer: "s:3", peer_id: cc, down: 0 }]
    expect: []
  - name: it answers, and the others lack the password
    given:
      node: [{ node: "s:3", state: answered }, { node: "h:2", state: refused }]
      sentinel_master: [{ node: "s:1", name: main, master: "h:1", sentinels: 3 }]
      sentinel_peer: [{ node: "s:1", name: main, peer: "s:3", peer_id: cc, down: 1 }]
    expect: []
  - name: it lives at another address
    given:
      node: [{ node: "g:26381", state: refused }]
      sentinel: [{ node: "s:3", id: cc }]
      sentinel_master: [{ node: "s:1", name: main, master: "h:1", sentinels: 3 }]
      sentinel_peer: [{ node: "s:1", name: main, peer: "g:26381", peer_id: cc, down: 1 }]
    expect: []
  - name: another Sentinel answers, and a server is down as well
    given:
      node: [{ node: "s:3", state: refused }, { node: "h:7", state: unreachable }]
      sentinel: [{ node: "s:1", id: aa }]
      sentinel_master:
        - { node: "s:1", name: main, master: "h:1", sentinels: 3 }
        - { node: "s:1", name: cache, master: "a:1", sentinels: 5 }
        - { node: "s:2", name: main, master: "b:1", sentinels: 5 }
      sentinel_peer: [{ node: "s:1", name: main, peer: "s:3", peer_id: cc, down: 1 }]
    expect: [{ node: "s:3", name: main, master: "h:1", state: refused, sentinels: 3, observer_nodes: "s:1" }]
  - name: stated in pasted text or a log (sentinel-down)
    given:
      reported_fault:
        - { node: "h:1", kind: sentinel-down, text: x }
        - { node: "h:9", kind: other, text: x }
    expect: [{ case: reported, node: "h:1" }]
