tests:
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
