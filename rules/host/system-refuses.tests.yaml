tests:
  - name: fork is filtered
    given:
      log_event: [{ node: "h:1", kind: fork-failed, text: "Can't save in background: fork: Operation not permitted" }]
    expect: [{ node: "h:1", why: seccomp }]
  - name: before the last start
    given: { log_event: [{ node: "h:1", kind: save-failed, since_start: 0, text: "Device or resource busy" }] }
    expect: []
  - name: the error is about a connection, not a file
    given: { log_event: [{ node: "h:1", kind: listen-failed, text: "Address family not supported by protocol" }] }
    expect: []
  - name: a rewrite was killed last week
    given:
      log_event:
        - { node: "h:1", kind: aof-rewrite-failed, recent_count: 0, age_seconds: 600000,
            text: Background AOF rewrite terminated by signal 9 }
    expect: []
