tests:
  - name: one node evicts, the others do not
    given:
      config_drift:
        - { node: "h:2", name: maxmemory-policy, value: allkeys-lru, usual: noeviction, nodes_usual: 5, nodes: 6,
            kind: capacity }
    expect: [{ node: "h:2", name: maxmemory-policy, value: allkeys-lru, usual: noeviction }]
  - name: harmless settings may differ
    given:
      config_drift:
        - { node: "h:2", name: loglevel, value: debug, usual: notice, nodes_usual: 5, nodes: 6, kind: other }
    expect: []
  - name: node timeouts that are close, much lower and much higher
    given:
      config_drift:
        - { node: "h:1", name: cluster-node-timeout, value: "16000", usual: "15000", nodes_usual: 3, nodes: 6,
            kind: danger }
        - { node: "h:2", name: cluster-node-timeout, value: "9000", usual: "15000", nodes_usual: 3, nodes: 6,
            kind: danger }
        - { node: "h:3", name: cluster-node-timeout, value: "60000", usual: "15000", nodes_usual: 3, nodes: 6,
            kind: danger }
    expect: [{ node: "h:2" }, { node: "h:3" }]
  - name: one node serves without full coverage
    given:
      config_drift:
        - { node: "h:2", name: cluster-require-full-coverage, value: "no", usual: "yes", nodes_usual: 5, nodes: 6,
            kind: danger }
    expect: [{ node: "h:2", value: "no", usual: "yes" }]
  - name: a backlog below the default and a smaller replica are other findings
    given:
      config_drift:
        - { node: "h:2", name: repl-backlog-size, value: "16384", usual: "1048576", nodes_usual: 5, nodes: 6,
            kind: capacity }
        - { node: "h:4", name: maxmemory, value: "100", usual: "0", nodes_usual: 5, nodes: 6, kind: capacity }
      member: [{ node: "h:4", role: replica }]
    expect: []
  - name: no clear majority
    given:
      config_drift: [{ node: "h:2", name: maxmemory, value: "1", usual: "2", nodes_usual: 3, nodes: 6, kind: capacity }]
    expect: []
  - name: one shard is larger on purpose; in two others only the master is, or its replica has another size
    given:
      member:
        - { id: a, node: "h:1", role: master }
        - { id: b, node: "h:2", role: master }
        - { id: c, node: "h:3", role: master }
        - { id: d, node: "h:4", role: replica, master_id: a }
        - { id: e, node: "h:5", role: replica, master_id: b }
      config_drift:
        - { node: "h:1", name: maxmemory, value: "8", usual: "4", nodes_usual: 10, nodes: 15, kind: capacity }
        - { node: "h:2", name: maxmemory, value: "8", usual: "4", nodes_usual: 10, nodes: 15, kind: capacity }
        - { node: "h:3", name: maxmemory, value: "8", usual: "4", nodes_usual: 10, nodes: 15, kind: capacity }
        - { node: "h:4", name: maxmemory, value: "8", usual: "4", nodes_usual: 10, nodes: 15, kind: capacity }
        - { node: "h:5", name: maxmemory, value: "6", usual: "4", nodes_usual: 10, nodes: 15, kind: capacity }
    expect: [{ node: "h:2" }, { node: "h:3" }]
  - name: a ziplist setting is an alias on Redis 7, and the real one on Redis 6
    given:
      config_drift:
        - { node: "h:6", name: hash-max-ziplist-value, value: "9", nodes_usual: 4, nodes: 6, kind: format }
        - { node: "h:7", name: hash-max-ziplist-value, value: "9", nodes_usual: 4, nodes: 6, kind: format }
      config:
        - { node: "h:6", name: hash-max-ziplist-value, value: "9", origin: live }
        - { node: "h:7", name: hash-max-listpack-value, value: "9", origin: live }
    expect: [{ node: "h:6" }]
  - name: an application turned keyspace events on for the master only
    given:
      config_drift:
        - { node: "h:1", name: notify-keyspace-events, value: Ex, usual: "", nodes_usual: 2, nodes: 3, kind: danger }
      config:
        - { node: "h:1", name: notify-keyspace-events, value: Ex, origin: live }
        - { node: "h:1", name: notify-keyspace-events, value: "", origin: /1.conf }
        - { node: "h:1", name: logfile, value: "", origin: live }
        - { node: "h:2", name: notify-keyspace-events, value: "", origin: live }
        - { node: "h:3", name: notify-keyspace-events, value: "", origin: live }
    expect: [{ node: "h:2", usual: Ex }, { node: "h:3", usual: Ex }]
  - name: the eviction policy was changed only on the masters, and matters only with a memory limit
    given:
      config_drift:
        - { node: "h:4", name: maxmemory-policy, value: noeviction, usual: allkeys-lru, nodes_usual: 3, nodes: 6,
            kind: capacity }
        - { node: "h:5", name: maxmemory-policy, value: noeviction, usual: allkeys-lru, nodes_usual: 3, nodes: 6,
            kind: capacity }
      member: [{ node: "h:4", role: replica }, { node: "h:5", role: replica }]
      config:
        - { node: "h:4", name: maxmemory, value: "104857600", origin: live }
        - { node: "h:5", name: maxmemory, value: "0", origin: live }
    expect: [{ node: "h:4" }]
  - name: a tuned node, one that only lacks the AOF, and one that does not persist at all
    given:
      config_drift:
        - { node: "h:1", name: tcp-keepalive, value: "60", usual: "300", nodes_usual: 5, nodes: 6, kind: capacity }
        - { node: "h:2", name: appendonly, value: "no", usual: "yes", nodes_usual: 4, nodes: 6, kind: persistence }
        - { node: "h:3", name: appendonly, value: "no", usual: "yes", nodes_usual: 4, nodes: 6, kind: persistence }
      server_status: [{ node: "h:2", persists: 1 }, { node: "h:3", persists: 0 }]
    expect: [{ node: "h:1", severity: null }, { node: "h:2", severity: null }, { node: "h:3", severity: warning }]
