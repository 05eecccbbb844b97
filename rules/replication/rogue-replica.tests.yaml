tests:
  - name: a foreign replica
    given:
      attached_replica: [{ node: "h:9001", replica: "x:7777", state: online, member: 0 }]
      member: [{ node: "h:9001", observers: 5 }]
    expect: [{ node: "h:9001", replica: "x:7777" }]
  - name: a member
    given:
      attached_replica: [{ node: "h:9001", replica: "h:9004", state: online, member: 1 }]
      member: [{ node: "h:9001", observers: 5 }]
    expect: []
  - name: a member behind a forwarded port
    given:
      attached_replica: [{ node: "h:9001", replica: "x:6379", state: online, member: 0 }]
      member: [{ node: "h:9001", observers: 5 }]
      address_claim: [{ id: aa, node: "h:9004", address: "x:6379" }]
    expect: []
  - name: no cluster
    given:
      attached_replica: [{ node: "h:9001", replica: "x:7777", state: online, member: 0 }]
      member: [{ node: "h:9001", observers: 0 }]
    expect: []
  - name: a backup fetches an RDB, and a tool reads the stream without a port
    given:
      attached_replica:
        - { node: "h:1", replica: "x:7777", port: 7777, state: send_bulk, member: 0 }
        - { node: "h:1", replica: "x:0", port: 0, state: online, member: 0 }
      member: [{ node: "h:1", observers: 5 }]
    expect: []
  - name: a tool has been reading the replication stream for ten seconds
    given:
      member: [{ node: "h:1", observers: 2 }]
      attached_replica: [{ node: "h:1", replica: "x:0", host: x, port: 0, state: online, member: 0 }]
      client: [{ node: "h:1", host: x, kind: replica, age_seconds: 10 }]
    expect: [{ case: tap, host: x }]
  - name: a member announces another port to its master
    given:
      member: [{ node: "h:1", observers: 2 }, { node: "h:4", observers: 2 }]
      replica_link: [{ node: "h:4", master: "h:1", status: up }]
      attached_replica: [{ node: "h:1", replica: "h:9", host: h, port: 9, state: online, member: 0 }]
    expect: []
