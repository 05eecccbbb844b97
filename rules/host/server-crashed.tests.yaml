tests:
  - name: a replica's full disk, a refused allocation, and a module that writes during a failover
    given:
      node: [{ node: "h:1", state: answered }, { node: "h:2", state: answered }, { node: "h:3", state: answered }]
      log_event:
        - { node: "h:1", kind: crash, age_seconds: 9 }
        - { node: "h:1", kind: assertion, text: "Guru Meditation: Replica was unable to write command to disk." }
        - { node: "h:2", kind: crash, age_seconds: 9 }
        - { node: "h:2", kind: assertion, text: "Guru Meditation: Redis aborting for OUT OF MEMORY." }
        - { node: "h:3", kind: crash, age_seconds: 9 }
        - { node: "h:3", kind: assertion, text: "'!(isPausedActions(PAUSE_ACTION_REPLICA))' is not true" }
    expect: [{ case: replica_disk }, { case: out_of_memory }, { case: module_write }]
  - name: the assertion in the log belongs to an earlier crash
    given:
      node: [{ node: "h:1", state: answered }]
      log_event:
        - { node: "h:1", kind: assertion, age_seconds: 9000, text: "==> a.c:1 'x' is not true" }
        - { node: "h:1", kind: crash, age_seconds: 60 }
        - { node: "h:1", kind: signal, age_seconds: 60, text: "crashed by signal: 11" }
    expect: [{ text: "crashed by signal: 11" }]
