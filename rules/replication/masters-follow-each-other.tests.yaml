tests:
  - name: a loop of two
    given:
      node: [{ node: "h:1", keys: 5 }, { node: "h:2", keys: 7 }]
      member: [{ node: "h:1", role: replica, master: "h:2" }, { node: "h:2", role: replica, master: "h:1" }]
    expect: [{ one: "h:1", other: "h:2", keys: 5, other_keys: 7 }]
  - name: a chain
    given:
      member:
        - { node: "h:1", role: master }
        - { node: "h:2", role: replica, master: "h:1" }
        - { node: "h:3", role: replica, master: "h:2" }
    expect: []
  - name: a server that follows itself
    given: { member: [{ node: "h:1", role: replica, master: "h:1" }] }
    expect: [{ one: "h:1", other: "h:1", case: itself }]
  - name: it follows itself, and the Sentinels name a running master
    given:
      member: &loop [{ node: "h:1", role: replica, master: "h:1" }]
      node: &nodes [{ node: "h:1", role: replica }, { node: "h:2", role: master }, { node: "h:3", role: master }]
      sentinel_master: [{ node: "s:1", master: "h:3" }]
    expect: [{ case: master_known, master: "h:3" }]
  - name: it follows itself, and the Sentinels name it
    given: { member: *loop, node: *nodes, sentinel_master: [{ node: "s:1", master: "h:1" }] }
    expect: [{ case: itself }]
  - name: it follows itself, and the Sentinels name two masters
    given:
      member: *loop
      node: *nodes
      sentinel_master: [{ node: "s:1", master: "h:2" }, { node: "s:2", master: "h:3" }]
    expect: [{ case: itself }]
  - name: stated in pasted text or a log (follows-replica)
    given:
      reported_fault:
        - { node: "h:1", kind: follows-replica, peer: "m:1", text: x }
        - { node: "h:9", kind: other, peer: "m:1", text: x }
    expect: [{ case: reported, node: "h:1" }]
  - name: a log in which the server replicates from its own address
    given: { reported_fault: [{ node: a, kind: follows-itself, peer: m }, { node: b, kind: exits }] }
    expect: [{ node: a }]
  - name: the files of a master and its replica name each other, once by a host name
    given:
      member: [{ node: "h:1", role: master }, { node: "h:2", role: replica, master: "h:1" }]
      alias: [{ node: "h:1", address: "name:1" }]
      runs_from: [{ node: "h:1", origin: /1.conf }, { node: "h:2", origin: /2.conf }]
      config:
        - { node: "h:1", origin: /1.conf, file: /1.conf, name: replicaof, value: h 2 }
        - { node: "h:2", origin: /2.conf, file: /2.conf, name: replicaof, value: name 1 }
    expect: [{ case: after_restart, one: "h:1", other: "h:2", file: /1.conf }]
  - name: after an unsaved failover, a restart of both servers only reverts their roles
    given:
      member: [{ node: "h:1", role: master }, { node: "h:2", role: replica, master: "h:1" }]
      runs_from: [{ node: "h:1", origin: /1.conf }, { node: "h:2", origin: /2.conf }]
      config:
        - { node: "h:1", origin: /1.conf, name: replicaof, value: h 2 }
        - { node: "h:2", origin: live, name: replicaof, value: h 1 }
    expect: []
  - name: a master that runs FAILOVER follows its target for a moment
    given:
      member:
        - { node: "h:1", role: replica, master: "h:2", answered: 1 }
        - { node: "h:2", role: replica, master: "h:1", answered: 1 }
      node: [{ node: "h:1" }, { node: "h:2" }]
      replication: [{ node: "h:1", failover_state: failover-in-progress }]
    expect: []
