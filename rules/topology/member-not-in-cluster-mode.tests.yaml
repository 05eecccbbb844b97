tests:
  - name: restarted without its file
    given:
      node: [{ node: "h:9004", state: not_cluster, detail: ERR }]
      member: [{ node: "h:9004", role: replica, slot_count: 0, fail_votes: 5, observers: 5 }]
    expect: [{ node: "h:9004", role: replica, fail_votes: 5 }]
  - name: a server that no cluster lists
    given:
      node: [{ node: "h:9004", state: not_cluster }]
    expect: []
  - name: a member in cluster mode
    given:
      node: [{ node: "h:9004", state: answered }]
      member: [{ node: "h:9004", role: replica, observers: 5 }]
    expect: []
  - name: a standalone server is named beside a cluster that does not list it
    given:
      node: [{ node: "h:4", state: not_cluster }]
      member: [{ node: "h:1", observers: 5 }, { node: "h:4", observers: 0 }]
    expect: []
  - name: in a log
    given: { reported_fault: [{ node: a, kind: cluster-mode-off }, { node: b, kind: exits }] }
    expect: [{ node: a }]
  - name: beside a tunnel, a local standalone server has the port of a healthy member
    given:
      node: [{ node: "127.0.0.1:2", state: not_cluster }]
      member: [{ node: "127.0.0.1:2", observers: 1, fail_votes: 0, elsewhere: 1 }]
    expect: []
