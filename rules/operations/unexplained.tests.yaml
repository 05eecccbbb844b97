tests:
  - name: a link is down for no reason, while one replica syncs and another has lost its master
    given:
      anomaly: [{ node: "h:2", name: master_link_status, text: "master_link_status:down" }]
      replication: [{ node: "h:4", syncing: 1 }]
      replica_link: [{ node: "h:6", master: "h:5", status: down }]
      node: [{ node: "h:5", state: refused }]
    expect: [{ node: "h:2" }]
  - name: a few errors, a small share of errors, and what libraries try when they connect
    given:
      traffic_error:
        - { client: c, node: "h:1", command: MGET, code: TRYAGAIN, count: 3, last_frame: 99 }
        - { client: c, node: "h:1", command: GET, code: WRONGTYPE, count: 20, last_frame: 99 }
        - { client: c, node: "h:1", command: EVALSHA, code: NOSCRIPT, count: 20, last_frame: 99 }
        - { client: c, node: "h:1", command: HELLO, code: ERR, count: 20, last_frame: 99 }
      traffic_command:
        - { client: c, node: "h:1", command: MGET, calls: 3, last_frame: 98 }
        - { client: c, node: "h:1", command: GET, calls: 900, last_frame: 98 }
        - { client: c, node: "h:1", command: EVALSHA, calls: 20, last_frame: 98 }
        - { client: c, node: "h:1", command: HELLO, calls: 20, last_frame: 98 }
        - { client: c, node: "h:2", command: GET, calls: 5, last_frame: 98 }
        - { client: d, node: "h:1", command: GET, calls: 5, last_frame: 98 }
    expect: []
