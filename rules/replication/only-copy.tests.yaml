tests:
  - name: the master has restarted empty
    given:
      copy:
        - { node: "h:1", place: memory, keys: 0 }
        - { node: "h:2", master: "h:1", place: memory, keys: 190, in_master: lacking, holds_master: contained }
      replica_link: [{ node: "h:2", master: "h:1", status: down, syncing: 0 }]
    expect: [{ replica: "h:2", master: "h:1", keys: 190, how: only_copy }]
  - name: the master has been flushed
    given:
      copy:
        - { node: "h:1", place: memory, keys: 190, loaded: rdb }
        - { node: "h:2", master: "h:1", place: memory, keys: 190, in_master: lacking, master_flushed: 1 }
      replica_link: [{ node: "h:2", master: "h:1", status: down, syncing: 0 }]
    expect: [{ replica: "h:2", how: flushed, severity: null }]
  - name: the master has taken writes since
    given:
      copy:
        - { node: "h:1", place: memory, keys: 5 }
        - { node: "h:2", master: "h:1", place: memory, keys: 190, in_master: lacking, holds_master: lacking }
      replica_link: [{ node: "h:2", master: "h:1", status: down, syncing: 0 }]
    expect: [{ replica: "h:2", how: diverged }]
  - name: ahead of the master, perhaps only by the messages of Sentinels
    given:
      sentinel: [{ node: "h:26379" }]
      copy:
        - { node: "h:1", place: memory, keys: 200, loaded: rdb }
        - { node: "h:2", master: "h:1", place: memory, keys: 190, in_master: lacking, holds_master: lacking }
      replica_link: [{ node: "h:2", master: "h:1", status: down, syncing: 0 }]
    expect: [{ replica: "h:2", severity: warning, how: unproved }]
  - name: nothing is proved
    given:
      copy:
        - { node: "h:1", place: memory, keys: 5 }
        - { node: "h:2", master: "h:1", place: memory, keys: 190, in_master: unknown }
      replica_link: [{ node: "h:2", master: "h:1", status: down, syncing: 0 }]
    expect: []
  - name: the master is stopped, and may never come back
    given:
      copy: [{ node: "h:1", place: none }, { node: "h:2", master: "h:1", place: memory, keys: 190, in_master: lacking }]
      replica_link: [{ node: "h:2", master: "h:1", status: down, syncing: 0 }]
    expect: []
  - name: the sync has begun
    given:
      copy:
        - { node: "h:1", place: memory, keys: 0 }
        - { node: "h:2", master: "h:1", place: memory, keys: 190, in_master: lacking }
      replica_link: [{ node: "h:2", master: "h:1", status: down, syncing: 1 }]
    expect: []
  - name: of two replicas that are ahead, one is connected again
    given:
      copy:
        - { node: "h:1", place: memory, keys: 0 }
        - { node: "h:2", master: "h:1", place: memory, keys: 190, in_master: lacking, holds_master: contained }
        - { node: "h:3", master: "h:1", place: memory, keys: 190, in_master: lacking, holds_master: contained }
      replica_link:
        - { node: "h:2", master: "h:1", status: down, syncing: 0 }
        - { node: "h:3", master: "h:1", status: up, syncing: 0 }
    expect: [{ replica: "h:2" }]
  - name: a server in a chain has restarted, and has not yet synced with its own master
    given:
      copy:
        - { node: "h:1", master: "h:0", place: memory, keys: 0 }
        - { node: "h:2", master: "h:1", place: memory, keys: 190, in_master: lacking, holds_master: contained }
      replica_link:
        - { node: "h:1", master: "h:0", status: down, syncing: 1 }
        - { node: "h:2", master: "h:1", status: down, syncing: 0 }
    expect: [{ replica: "h:2", severity: warning, how: unproved }]
