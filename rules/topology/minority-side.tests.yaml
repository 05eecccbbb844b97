tests:
  - name: two owners are silent, and a replica that is stopped does not count
    given:
      member:
        - { node: "h:1", slot_count: 9, answered: 0, observers: 4, fail_votes: 0, pfail_votes: 4 }
        - { node: "h:2", slot_count: 9, answered: 0, observers: 4, fail_votes: 0, pfail_votes: 4 }
        - { node: "h:3", slot_count: 9, answered: 1, observers: 4, fail_votes: 0, pfail_votes: 0 }
        - { node: "h:4", slot_count: 0, answered: 0, observers: 4, fail_votes: 0, pfail_votes: 4 }
      stopped_server: [{ node: "h:4", pid: 70 }, { node: "h:1" }]
    expect: [{ owners: 3, silent: 2 }]
