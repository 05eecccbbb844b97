tests:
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
