tests:
  - name: the master announces a dead address
    given:
      replica_link: [{ node: "h:9004", master: "h:9001", status: down, syncing: 0, down_seconds: 60 }]
      member: [{ id: dd, node: "h:9004", role: replica, master: "h:9001", master_id: aa }]
      node: [{ node: "h:9001", id: aa, host: h, port: 9001, state: answered }]
      replication: [{ node: "h:9004", master_host: x, master_port: 9001 }]
      pod_service: [{ node: "h:9001", address: "h:9001" }]
    expect: [{ replica: "h:9004", host: x, port: 9001, real_host: h }]
  - name: NAT, and the link is up
    given:
      replica_link: [{ node: "h:9004", master: "h:9001", status: up, syncing: 0 }]
      member: [{ id: dd, node: "h:9004", role: replica, master: "h:9001", master_id: aa }]
      node: [{ node: "h:9001", id: aa, host: h, port: 9001, state: answered }]
      replication: [{ node: "h:9004", master_host: x, master_port: 9001 }]
    expect: []
  - name: the right address, another reason
    given:
      replica_link: [{ node: "h:9004", master: "h:9001", status: down, syncing: 0, down_seconds: 60 }]
      member: [{ id: dd, node: "h:9004", role: replica, master: "h:9001", master_id: aa }]
      node: [{ node: "h:9001", id: aa, host: h, port: 9001, state: answered }]
      replication: [{ node: "h:9004", master_host: h, master_port: 9001 }]
    expect: []
  - name: it broke a moment ago
    given:
      replica_link: [{ node: "h:9004", master: "h:9001", status: down, syncing: 0, down_seconds: 2 }]
      member: [{ id: dd, node: "h:9004", role: replica, master: "h:9001", master_id: aa }]
      node: [{ node: "h:9001", id: aa, host: h, port: 9001, state: answered }]
      replication: [{ node: "h:9004", master_host: x, master_port: 9001 }]
    expect: []
  - name: in a capture, another master
    given:
      resync: [{ replica: d, replica_port: 7004, master: "b:7001", answer: full, frame: 9, stream: 1 }]
      bus_node:
        - { node: "d:7004", id: dd, role: replica, master_id: aa }
        - { node: "a:7001", id: aa, role: master }
        - { node: "b:7001", id: bb, role: master }
      flow: [{ stream: 1, seconds: 9.0 }]
    expect: [{ case: capture, replica: "d:7004", master: "b:7001", rightful: "a:7001" }]
  - name: the masters were scanned by their other client ports
    given:
      replica_link: [{ node: r, status: down, syncing: 0 }, { node: s, status: down, syncing: 0 }]
      member: [{ node: r, master: "a:1", master_id: aa }, { node: s, master: "b:2", master_id: bb }]
      node:
        - { node: "a:1", id: aa, host: a, port: 1, plain_port: 1, tls_port: 2, state: answered }
        - { node: "b:2", id: bb, host: b, port: 2, plain_port: 1, tls_port: 2, state: answered }
      replication: [{ node: r, master_host: a, master_port: 2 }, { node: s, master_host: b, master_port: 1 }]
    expect: []
  - name: in a capture, the right one, one that ended, a short one, a later one
    given:
      resync:
        - { replica: d, replica_port: 7004, master: "a:7001", answer: full, frame: 90, stream: 1 }
        - { replica: d, replica_port: 7004, master: "b:7001", answer: full, frame: 9, stream: 4 }
        - { replica: e, replica_port: 7005, master: "b:7001", answer: full, frame: 9, stream: 2 }
        - { replica: f, replica_port: 7006, master: "b:7001", answer: full, frame: 9, stream: 3 }
        - { replica: g, replica_port: 7007, master: "b:7001", answer: refused, frame: 9, stream: 1 }
        - { replica: h, replica_port: 7008, master: "b:7001", answer: partial, frame: 9, stream: 1 }
      bus_node:
        - { node: "d:7004", id: dd, role: replica, master_id: aa }
        - { node: "e:7005", id: ee, role: replica, master_id: aa }
        - { node: "f:7006", id: ff, role: replica, master_id: aa }
        - { node: "g:7007", id: gg, role: replica, master_id: aa }
        - { node: "h:7008", id: hh, role: master, master_id: aa }
        - { node: "a:7001", id: aa, role: master }
      flow:
        - { stream: 1, seconds: 9.0 }
        - { stream: 4, seconds: 9.0 }
        - { stream: 2, seconds: 9.0, closed_by: client }
        - { stream: 3, seconds: 1.0 }
    expect: []
  - name: behind NAT, replicas sync or wait for a sync, or their master is dead or replaced
    given:
      replica_link:
        - { node: "h:2", status: down, syncing: 1 }
        - { node: "h:3", status: down, syncing: 0, attached: 1 }
        - { node: "g:2", status: down, syncing: 0 }
        - { node: "f:2", status: down, syncing: 0 }
      member:
        - { node: "h:2", master: "h:1", master_id: aa }
        - { node: "h:3", master: "h:1", master_id: aa }
        - { node: "g:2", master: "g:1", master_id: bb }
        - { node: "f:2", master: "f:1", master_id: cc }
      node:
        - { node: "h:1", id: aa, host: h, state: answered }
        - { node: "g:1", id: bb, host: g, state: refused }
        - { node: "f:1", id: new, host: f, state: answered }
      replication:
        - { node: "h:2", master_host: x }
        - { node: "h:3", master_host: x }
        - { node: "g:2", master_host: x }
        - { node: "f:2", master_host: x }
    expect: []
  - name: in a capture, other replicas on the same host or port sync later
    given:
      resync:
        - { replica: r, replica_port: 4, master: "m:2", answer: full, frame: 9, stream: 1 }
        - { replica: r, replica_port: 5, master: "m:1", answer: full, frame: 20, stream: 2 }
        - { replica: s, replica_port: 4, master: "m:1", answer: full, frame: 30, stream: 3 }
      bus_node: [{ node: "r:4", id: dd, role: replica, master_id: aa }, { node: "m:1", id: aa, role: master }]
      flow: [{ stream: 1, seconds: 9.0 }]
    expect: [{ replica: "r:4", master: "m:2" }]
  - name: the master announces a Service that does not work
    given:
      replica_link: [{ node: "h:9004", master: "h:9001", status: down, syncing: 0, down_seconds: 60 }]
      member: [{ id: dd, node: "h:9004", role: replica, master: "h:9001", master_id: aa }]
      node: [{ node: "h:9001", id: aa, host: h, port: 9001, state: answered }]
      replication: [{ node: "h:9004", master_host: x, master_port: 9001 }]
      pod_service: [{ node: "h:9001", address: "x:9001", fault: no_pod }]
    expect: []
