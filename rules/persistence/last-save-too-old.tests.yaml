tests:
  - name: due for a day
    given:
      persistence: [{ node: "h:9001", save_status: ok, saving: 0, saved_at: 1000000, changes_since_save: 50 }]
      save_point: [{ node: "h:9001", seconds: 3600, changes: 1 }, { node: "h:9001", seconds: 60, changes: 10000 }]
      clock: [{ node: "h:9001", unix_seconds: 1086400 }]
    expect: [{ node: "h:9001", age_seconds: 86400, seconds: 3600, changes: 50 }]
  - name: save is empty, too few changes, one is running, the last one failed, or it was an hour ago
    given:
      persistence:
        - { node: "h:9001", save_status: ok, saving: 0, saved_at: 1000000, changes_since_save: 50 }
        - { node: "h:9002", save_status: ok, saving: 0, saved_at: 1000000, changes_since_save: 0 }
        - { node: "h:9003", save_status: ok, saving: 1, saved_at: 1000000, changes_since_save: 50 }
        - { node: "h:9004", save_status: err, saving: 0, saved_at: 1000000, changes_since_save: 50 }
        - { node: "h:9005", save_status: ok, saving: 0, saved_at: 1083000, changes_since_save: 50 }
      save_point:
        - { node: "h:9002", seconds: 3600, changes: 1 }
        - { node: "h:9003", seconds: 3600, changes: 1 }
        - { node: "h:9004", seconds: 3600, changes: 1 }
        - { node: "h:9005", seconds: 3600, changes: 1 }
      clock:
        - { node: "h:9001", unix_seconds: 1086400 }
        - { node: "h:9002", unix_seconds: 1086400 }
        - { node: "h:9003", unix_seconds: 1086400 }
        - { node: "h:9004", unix_seconds: 1086400 }
        - { node: "h:9005", unix_seconds: 1086400 }
    expect: []
