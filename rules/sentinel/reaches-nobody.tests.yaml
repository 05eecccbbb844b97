tests:
  - name: the Sentinel's own network is cut off
    given:
      node:
        - { node: "b:26379", state: answered }
        - { node: "a:2", state: answered }
        - { node: "a:26380", state: answered }
      sentinel_master: [{ node: "b:26379", name: main, master: "a:1", down: 1, quorum: 2 }]
      sentinel_replica: [{ node: "b:26379", name: main, replica: "a:2", down: 1 }]
      sentinel_peer: [{ node: "b:26379", name: main, peer: "a:26380", down: 1 }]
    expect: [{ node: "b:26379", free: null, how: cut_off }]
  - name: a replica is left, or a Sentinel, or there never were others
    given:
      node: [{ node: "b:26379", state: answered }]
      sentinel_master:
        - { node: "b:26379", name: one, master: "a:1", down: 1 }
        - { node: "b:26379", name: two, master: "a:2", down: 1 }
        - { node: "b:26379", name: three, master: "a:3", down: 1 }
      sentinel_replica:
        - { node: "b:26379", name: one, replica: "a:4", down: 0 }
        - { node: "b:26379", name: two, replica: "a:5", down: 1 }
        - { node: "b:26379", name: three, replica: "a:6", down: 1 }
      sentinel_peer:
        - { node: "b:26379", name: one, peer: "a:26380", down: 1 }
        - { node: "b:26379", name: two, peer: "a:26380", down: 0 }
    expect: []
  - name: others reach the group, and the new master is the one that runs, is unwatched and has a running replica
    given:
      sentinel_master:
        - { node: "s:1", name: main, master: "old:1", down: 1 }
        - { node: "s:1", name: cart, master: "a:1", down: 0 }
      sentinel_replica:
        - { node: "s:1", name: main, replica: "old:2", down: 1 }
        - { node: "t:1", name: main, replica: "old:2", down: 0 }
        - { node: "s:1", name: cart, replica: "a:2", down: 1 }
      sentinel_peer:
        - { node: "s:1", name: main, peer: "t:1", down: 1 }
        - { node: "s:1", name: cart, peer: "t:1", down: 1 }
      member:
        - { node: "a:1", role: master, answered: 1 }
        - { node: "a:2", role: replica, master: "a:1", answered: 1 }
        - { node: "a:3", role: replica, master: "a:2", answered: 1 }
        - { node: "b:1", role: master, answered: 0 }
        - { node: "b:2", role: replica, master: "b:1", answered: 1 }
        - { node: "c:1", role: master, answered: 1 }
        - { node: "c:2", role: replica, master: "c:1", answered: 0 }
        - { node: "new:1", role: master, answered: 1 }
        - { node: "new:2", role: replica, master: "new:1", answered: 1 }
    expect: [{ name: main, others: 3, free: "new:1", how: gone }]
