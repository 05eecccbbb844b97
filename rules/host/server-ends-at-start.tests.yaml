tests:
  - name: two servers that ran before crash while loading, one with an assertion
    given:
      stopped_server: [{ node: "h:1" }, { node: "h:2" }]
      log_event:
        - { node: "h:1", kind: ready, since_start: 0 }
        - { node: "h:1", kind: crash, since_start: 1, text: BUG REPORT }
        - { node: "h:1", kind: assertion, since_start: 1, text: "'x' is not true" }
        - { node: "h:2", kind: assertion, since_start: 0, text: "'y' is not true" }
        - { node: "h:2", kind: crash, since_start: 1, text: BUG REPORT }
    expect: [{ node: "h:1", text: "'x' is not true" }, { node: "h:2", text: BUG REPORT }]
  - name: in a scan of files, a port that is too high is left to its own rule
    given:
      collection: [{ node: "h:1", collector: connect, status: not_asked }]
      log_event: [{ node: "h:1", kind: port-too-high, since_start: 1, text: Redis port number too high }]
    expect: []
  - name: a node that was asked has no need of a prediction
    given:
      collection:
        - { node: "h:1", collector: connect, status: ok }
        - { node: "h:1", collector: SLOWLOG, status: not_asked }
        - { node: "h:2", collector: connect, status: not_asked }
      log_event: [{ node: "h:1", kind: port-in-use, since_start: 1, text: Address already in use }]
    expect: []
  - name: a running replica can't load what its master sends
    given:
      collection: [{ node: a, collector: connect, status: not_asked }]
      log_event: [{ node: a, kind: ready, since_start: 1 },
        { node: a, kind: rdb-version-too-new, since_start: 1, text: x }]
    expect: []
  - name: a pasted log that is cut off after a warning
    given:
      run: [{ kind: pasted }]
      server_log: [{ node: a }]
      collection: [{ node: a, collector: connect, status: not_asked }]
      log_event: [{ node: a, kind: last-word, since_start: 1, text: x }]
    expect: []
  - name: a stopped Sentinel has rejected a host name
    given:
      stopped_server: [{ node: "s:1" }]
      log_event: [{ node: "s:1", kind: refused-directive, since_start: 1, text: "Can't resolve instance hostname" }]
    expect: [{ case: host_name }]
  - name: a Sentinel rejects a host name in a pasted log
    given:
      reported_fault: [{ node: "s:1", kind: exits, text: "Can't resolve instance hostname" }]
    expect: [{ case: host_name }]
