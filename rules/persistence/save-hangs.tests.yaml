tests:
  - name: a stopped child
    given:
      persistence: &saving [{ node: "h:1", saving: 1, saving_seconds: 90, rewriting_seconds: -1, save_seconds: 1 }]
      memory: [{ node: "h:1", used_bytes: 25000000 }]
    expect: [{ work: rdb, seconds: 90 }]
  - name: a large dataset
    given: { persistence: *saving, memory: [{ node: "h:1", used_bytes: 25000000000 }] }
    expect: []
  - name: one save hangs on a busy node; another makes progress, and a third is always slow
    given:
      persistence:
        - { node: "h:1", saving: 1, saving_seconds: 90, rewriting_seconds: -1, save_seconds: 1 }
        - { node: "h:2", saving: 1, saving_seconds: 90, rewriting_seconds: -1, save_seconds: 1 }
        - { node: "h:3", saving: 1, saving_seconds: 90, rewriting_seconds: -1, save_seconds: 80 }
      memory:
        - { node: "h:1", used_bytes: 25000000 }
        - { node: "h:2", used_bytes: 25000000 }
        - { node: "h:3", used_bytes: 25000000 }
      rate:
        - { node: "h:1", name: keyspace_hits, difference: 90 }
        - { node: "h:2", name: current_save_keys_processed, difference: 2048 }
    expect: [{ node: "h:1" }]
