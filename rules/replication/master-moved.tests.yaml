tests:
  - name: a replica waits for the old address
    given:
      node:
        - { node: "new:1", host: new, port: 1, state: answered, uptime_seconds: 12 }
        - &old { node: "old:1", host: old, port: 1, state: timed_out }
        - &replica { node: "r:1", host: r, port: 1, state: answered, keys: 0, uptime_seconds: 900 }
      replication: &alone [{ node: "new:1", role: master, replicas: 0 }]
      member: &members [{ node: "old:1", role: master }, { node: "r:1", role: replica, master: "old:1", answered: 1 }]
    expect: [{ node: "new:1", old: "old:1", replica: "r:1", replicas: "r:1" }]
  - name: another server that has always been there
    given:
      node: [{ node: "new:1", host: new, port: 1, state: answered, uptime_seconds: 9000 }, *old, *replica]
      replication: *alone
      member: *members
    expect: []
  - name: it came back with fewer keys than one replica, and a server on another port is down
    given:
      node:
        - { node: "new:1", host: new, port: 1, keys: 5, uptime_seconds: 12 }
        - { node: "old:1", host: old, port: 1, state: timed_out }
        - { node: "a:7", host: a, port: 7, state: refused }
        - { node: "b:1", keys: 900, uptime_seconds: 900 }
        - { node: "r:1", keys: 0, uptime_seconds: 900 }
        - { node: "s:1", keys: 80, uptime_seconds: 900 }
      replication: &other_alone [{ node: "new:1", role: master, replicas: 0 }]
      member:
        - { node: "a:7", role: master }
        - { node: "old:1", role: master }
        - { node: "b:1", role: replica, master: "a:7" }
        - { node: "r:1", role: replica, master: "old:1" }
        - { node: "s:1", role: replica, master: "old:1" }
    expect: [{ node: "new:1", old: "old:1", replica: null, fuller: "s:1" }]
  - name: Sentinels already watch the new address
    given:
      node: &nodes
        - { node: "new:1", host: new, port: 1, uptime_seconds: 12 }
        - { node: "old:1", host: old, port: 1, state: timed_out }
        - { node: "r:1", uptime_seconds: 900 }
      replication: *other_alone
      member: [{ node: "old:1", role: master }, { node: "new:1", role: master, observers: 1 }]
    expect: []
  - name: a replica already follows the new address
    given:
      node: *nodes
      replication: *other_alone
      member: [{ node: "old:1", role: master }, { node: "r:1", role: replica, master: "new:1" }]
    expect: []
  - name: the other master still feeds its replica, and only rcdoctor can't reach it
    given:
      node: *nodes
      replication: *other_alone
      member: [{ node: "old:1", role: master, elsewhere: 1 }, { node: "r:1", role: replica, master: "old:1" }]
    expect: []
