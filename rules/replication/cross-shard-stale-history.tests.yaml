tests:
  - name: its master was restarted when the link broke
    given:
      takeover: [{ replica: "h:9004", master: "h:9001", eligible: 1 }]
      replication:
        - { node: "h:9004", role: slave, link_status: down, replid: r1 }
        - { node: "h:9001", role: master, replid: r2, replid2: "0000" }
      node: [{ node: "h:9004", keys: 101 }, { node: "h:9001", uptime_seconds: 12 }]
      replica_link: [{ node: "h:9004", master: "h:9001", status: down, down_seconds: 13 }]
    expect: []
  - name: moved, and never synced since
    given:
      takeover: [{ replica: "h:9004", master: "h:9001", eligible: 1 }]
      replication:
        - { node: "h:9004", role: slave, link_status: down, replid: r1 }
        - { node: "h:9001", role: master, replid: r2, replid2: "000" }
      node: [{ node: "h:9004", keys: 7 }]
    expect: [{ replica: "h:9004", keys: 7 }]
  - name: the history before a failover
    given:
      takeover: [{ replica: "h:9004", master: "h:9001", eligible: 1 }]
      replication:
        - { node: "h:9004", role: slave, link_status: down, replid: r1 }
        - { node: "h:9001", role: master, replid: r2, replid2: r1 }
      node: [{ node: "h:9004", keys: 7 }]
    expect: []
  - name: it may not be elected anyway
    given:
      takeover: [{ replica: "h:9004", master: "h:9001", eligible: 0, obstacle: no-data }]
      replication:
        - { node: "h:9004", role: slave, link_status: down, replid: r1 }
        - { node: "h:9001", role: master, replid: r2 }
      node: [{ node: "h:9004", keys: 7 }]
    expect: []
  - name: one replica was moved, and its siblings are empty, syncing, connected or briefly disconnected
    given:
      takeover:
        - { replica: "h:2", master: "h:1", eligible: 1 }
        - { replica: "h:3", master: "h:1", eligible: 1 }
        - { replica: "h:4", master: "h:1", eligible: 1 }
        - { replica: "h:5", master: "h:1", eligible: 1 }
        - { replica: "h:6", master: "h:1", eligible: 1 }
      replication:
        - { node: "h:1", role: master, replid: new, replid2: "00" }
        - { node: "h:2", link_status: down, replid: other }
        - { node: "h:3", link_status: down, replid: other }
        - { node: "h:4", link_status: down, replid: other, syncing: 1 }
        - { node: "h:5", link_status: up, replid: other }
        - { node: "h:6", link_status: down, replid: new }
      node:
        - { node: "h:2", keys: 7 }
        - { node: "h:3", keys: 0 }
        - { node: "h:4", keys: 7 }
        - { node: "h:5", keys: 7 }
        - { node: "h:6", keys: 7 }
    expect: [{ replica: "h:2", keys: 7 }]
