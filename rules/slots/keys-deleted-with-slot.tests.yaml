tests:
  - name: a recent deletion, an old one, and an atomic migration
    given:
      run: [{ kind: live, started: "2026-01-01T00:00:00Z", targets: "", tool_version: "", timeout_ms: 0 }]
      log_event:
        - { node: "h:1", kind: slot-keys-deleted, count: 3, age_seconds: 60 }
        - { node: "h:2", kind: slot-keys-deleted, count: 3, age_seconds: 90000 }
        - { node: "h:3", kind: slots-exported, count: 3, age_seconds: 60 }
    expect: [{ node: "h:1", slot_count: 3 }]
  - name: an old deletion in a pasted log
    given:
      run: [{ kind: pasted, started: "2026-01-01T00:00:00Z", targets: "", tool_version: "", timeout_ms: 0 }]
      log_event: [{ node: "h:1", kind: slot-keys-deleted, count: 1, age_seconds: 90000 }]
    expect: [{ node: "h:1" }]
  - name: only an atomic migration
    given:
      log_event: [{ node: "h:1", kind: slots-exported, count: 1, age_seconds: 1 }]
    expect: []
