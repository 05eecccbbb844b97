tests:
  - name: another process has its port
    given:
      stopped_server: [{ node: "h:9001", machine: m }]
      log_event:
        - { node: "h:9001", file: /l, kind: port-in-use, count: 1, since_start: 1,
            text: "bind: Address already in use" }
    expect: [{ node: "h:9001", kind: port-in-use, case: null }]
  - name: an agent's connection got its bus port, and a web server has the other's
    given:
      stopped_server:
        - { node: "h:9001", machine: m, taken_port: 19001, taken_by: agent, taken_pid: 7, taken_for: "10.0.0.9:8125",
            unit: redis.service }
        - { node: "i:9001", machine: i, taken_port: 9001, taken_by: nginx, taken_pid: 8 }
      node: [{ node: "h:9001", port: 9001 }, { node: "i:9001", port: 9001 }]
      log_event:
        - { node: "h:9001", file: /l, kind: port-in-use, count: 1, since_start: 1,
            text: "bind: Address already in use" }
    expect:
      - { node: "h:9001", case: port_used_by_connection, program: agent, ports: "9001,19001" }
      - { node: "i:9001", case: port_used, program: nginx }
  - name: the reason that it gives comes before its last line
    given:
      stopped_server: [{ node: "h:9001", machine: m }, { node: "h:9002", machine: m }]
      log_event:
        - { node: "h:9001", file: /l, kind: listen-failed, line: 8, count: 1, since_start: 1,
            text: "Could not create server TCP listening socket 10.0.0.2:9001: bind: Cannot assign requested address" }
        - { node: "h:9001", file: /l, kind: last-word, line: 9, count: 1, since_start: 1,
            text: "Failed listening on port 9001 (TCP), aborting." }
        - { node: "h:9002", file: /l, kind: last-word, line: 9, count: 1, since_start: 1,
            text: "Failed opening Unix socket: bind: No such file or directory" }
    expect: [{ node: "h:9001", kind: listen-failed, case: address_missing }, { node: "h:9002", case: unixsocket }]
  - name: it happened before the last start, to another node, or is not a reason to exit
    given:
      stopped_server: [{ node: "h:9001", machine: m }, { node: "h:9002", machine: m }]
      log_event:
        - { node: "h:9001", file: /l, kind: port-in-use, count: 1, since_start: 0, text: x }
        - { node: "h:9002", file: /l, kind: full-sync, count: 1, since_start: 1, text: x }
        - { node: "h:9003", file: /l, kind: port-in-use, count: 1, since_start: 1, text: x }
    expect: []
  - name: a dump that was restored by root
    given:
      collection: [{ node: "h:1", collector: connect, status: not_asked }]
      log_event:
        - { node: "h:1", file: f, kind: rdb-corrupt, since_start: 1,
            text: "Fatal error loading the DB: Permission denied. Exiting." }
    expect: [{ case: file_permissions }]
  - name: it was ready, and exited when it could not write nodes.conf
    given:
      stopped_server: [{ node: "h:1", machine: m }]
      log_event:
        - { node: "h:1", kind: ready, since_start: 1, text: Ready to accept connections }
        - { node: "h:1", kind: nodes-conf-unwritable, since_start: 1, text: "Fatal: can't update cluster config file." }
    expect: [{ case: while_running }]
  - name: stated in pasted text or a log (exits)
    given:
      reported_fault:
        - { node: "h:1", kind: exits, text: x }
        - { node: "h:9", kind: other, text: x }
    expect: [{ case: reported, node: "h:1" }]
  - name: threads are forbidden
    given: { reported_fault: [{ node: "h:1", kind: exits, text: "Fatal: Can't initialize Background Jobs." }] }
    expect: [{ case: no_threads, node: "h:1" }]
  - name: the same in the log of a stopped server
    given:
      log_event: [{ node: "h:1", kind: last-word, since_start: 1, text: "Fatal: Can't initialize Background Jobs." }]
      stopped_server: [{ node: "h:1" }]
    expect: [{ case: no_threads, node: "h:1" }]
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
  - name: in a scan of files, a port that is too high is reported, but not an unwritable nodes.conf
    given:
      collection:
        - { node: "h:1", collector: connect, status: not_asked }
        - { node: "h:2", collector: connect, status: not_asked }
      log_event:
        - { node: "h:1", kind: port-too-high, since_start: 1, text: Redis port number too high }
        - { node: "h:2", kind: nodes-conf-unwritable, since_start: 1, text: x }
    expect: [{ node: "h:1" }]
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
  - name: a crash while loading is left to host/server-crashed
    given:
      node: [{ node: "h:1", state: refused }]
      stopped_server: [{ node: "h:1" }]
      log_event: [{ node: "h:1", kind: crash, since_start: 1, text: BUG REPORT }]
    expect: []
