tests:
  - name: another address that works, too
    given:
      sentinel: [{ node: "s:3", id: cc }]
      sentinel_master: [{ node: "s:1", name: main, master: "h:1" }]
      sentinel_peer: [{ node: "s:1", name: main, peer: "g:26381", peer_id: cc, down: 0 }]
    expect: []
  - name: the right address, and down
    given:
      sentinel: [{ node: "s:3", id: cc }]
      sentinel_master: [{ node: "s:1", name: main, master: "h:1" }]
      sentinel_peer: [{ node: "s:1", name: main, peer: "s:3", peer_id: cc, down: 1 }]
    expect: []
  - name: only the one that announces it is named, with the group that they share
    given:
      sentinel: [{ node: "s:3", id: cc }, { node: "s:4", id: dd }]
      sentinel_master:
        - { node: "s:1", name: main, master: "h:1" }
        - { node: "s:1", name: cache, master: "a:1" }
        - { node: "s:2", name: main, master: "b:1" }
      sentinel_peer: [{ node: "s:1", name: main, peer: "g:26381", peer_id: cc, down: 1 }]
    expect: [{ node: "s:3", address: "g:26381", name: main, master: "h:1" }]
  - name: in files, the name of another container, its own name, and a single Sentinel
    given:
      sentinel_monitor:
        - { node: "s:1", address: "main:1", is_address_closed: 1, sentinels: 3 }
        - { node: "s:2", address: "s:2", is_address_closed: 0, sentinels: 3 }
        - { node: "s:3", address: "main:3", is_address_closed: 1, sentinels: 1 }
    expect: [{ case: in_files, node: "s:1" }]
  - name: a copied announce-ip, and the same in another deployment
    given:
      sentinel_monitor:
        - { node: "a:1", address: "a:1", deployment: one }
        - { node: "b:1", address: "a:1", deployment: one }
        - { node: "c:1", address: "a:1", deployment: two }
        - { node: "d:1", address: "d:1", deployment: one }
    expect: [{ case: same_address, node: "b:1", other: "a:1" }]
