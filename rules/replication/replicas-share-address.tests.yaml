tests:
  - name: a copied configuration file
    given:
      attached_replica:
        - { node: "h:1", replica: "h:3", host: h, port: 3, state: online, lag_seconds: 0 }
        - { node: "h:1", replica: "h:3", host: h, port: 3, state: online, lag_seconds: 1 }
    expect: [{ master: "h:1", address: "h:3", count: 2 }]
  - name: two replicas, a connection that has ended, and a second one for a sync
    given:
      attached_replica:
        - { node: "h:1", replica: "h:3", host: h, port: 3, state: online, lag_seconds: 0 }
        - { node: "h:1", replica: "h:4", host: h, port: 4, state: online, lag_seconds: 1 }
        - { node: "h:1", replica: "h:4", host: h, port: 4, state: online, lag_seconds: 40 }
        - { node: "h:1", replica: "h:3", host: h, port: 3, state: send_bulk, lag_seconds: 0 }
    expect: []
