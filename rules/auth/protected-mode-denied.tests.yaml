tests:
  - name: a member answers DENIED
    given:
      node: [{ node: "10.0.0.1:7000", state: protected }]
      member: [{ node: "10.0.0.1:7000", role: replica, master: "10.0.0.2:7000" }]
    expect: [{ node: "10.0.0.1:7000", role: replica }]
  - name: its replica on another host is refused, and rcdoctor is not
    given:
      node: [{ node: "10.0.0.1:7000", state: answered }]
      broken_connection:
        - { origin: "10.0.0.2:7000", target: "10.0.0.1:7000", purpose: replication, result: protected,
            source: 10.0.0.2:7000 log }
    expect: [{ node: "10.0.0.1:7000", refused: "10.0.0.2:7000", refuses_us: null }]
  - name: only the master is asked, and turns its replica away each second
    given:
      node: [{ node: "10.0.0.1:7000", state: answered, auth_required: 0, uptime_seconds: 80 }]
      config: [{ node: "10.0.0.1:7000", name: protected-mode, value: "yes", origin: live }]
      client_load: [{ node: "10.0.0.1:7000", connected: 3, limit_clients: 10000 }]
      counter: [{ node: "10.0.0.1:7000", name: rejected_connections, total: 72, trend: growing }]
    expect: [{ node: "10.0.0.1:7000", rejected: 72 }]
  - name: it was full last week
    given:
      node: [{ node: "10.0.0.1:7000", state: answered, auth_required: 0, uptime_seconds: 604800 }]
      config: [{ node: "10.0.0.1:7000", name: protected-mode, value: "yes", origin: live }]
      client_load: [{ node: "10.0.0.1:7000", connected: 3, limit_clients: 10000 }]
      counter: [{ node: "10.0.0.1:7000", name: rejected_connections, total: 72, trend: past }]
    expect: []
  - name: other refusals are other findings
    given: { node: [{ node: "10.0.0.1:7000", state: no_password }, { node: "10.0.0.2:7000", state: answered }] }
    expect: []
  - name: from another host
    given:
      traffic_login: [{ client: 10.0.0.9, node: "10.0.0.1:7001", outcome: protected, count: 2, first_frame: 4 }]
    expect: [{ client: 10.0.0.9, node: "10.0.0.1:7001", connections: 2, case: capture }]
  - name: other refusals
    given:
      traffic_login:
        - { client: 10.0.0.9, node: "10.0.0.1:7001", outcome: no_password, count: 2 }
        - { client: 10.0.0.9, node: "10.0.0.1:7001", outcome: too_many_clients, count: 2 }
    expect: []
  - name: a Sentinel that another one lists
    given:
      node: [{ node: "s:2", state: protected, seed: 1 }]
      sentinel_peer: [{ node: "s:1", name: main, peer: "s:2" }, { node: "s:1", name: other, peer: "s:3" }]
      sentinel_master:
        - { node: "s:1", name: main, master: "h:3" }
        - { node: "s:1", name: other, master: "h:2" }
        - { node: "s:9", name: main, master: "h:1" }
    expect: [{ case: sentinel, node: "s:2", master: "h:3" }]
  - name: a Sentinel that was found by its hello messages
    given: { node: [{ node: "s:2", state: protected, seed: 0 }, { node: "h:1", cluster_enabled: 0 }] }
    expect: [{ case: sentinel, node: "s:2" }]
  - name: a node that was found in a cluster is not a Sentinel
    given: { node: [{ node: "h:2", state: protected, seed: 0 }, { node: "h:1", cluster_enabled: 1 }] }
    expect: [{ case: null, node: "h:2" }]
  - name: files of servers that are addressed over the network, or only over loopback
    given:
      config_file:
        - { node: a, host: 127.0.0.1, remote_access: protected, deployment: d, cluster_enabled: 0 }
        - { node: b, host: 127.0.0.1, remote_access: protected, deployment: d, cluster_enabled: 0 }
        - { node: c, host: store, remote_access: protected, deployment: d, cluster_enabled: 0 }
        - { node: d, host: 127.0.0.1, remote_access: protected_since_7, deployment: d, cluster_enabled: 1 }
        - { node: e, host: store, remote_access: open, deployment: d, cluster_enabled: 0 }
        - { node: f, host: store, remote_access: protected, deployment: d, cluster_enabled: 0 }
        - { node: g, host: store, remote_access: protected, cluster_enabled: 0 }
      configured_address:
        - { node: r, server: a, address: "10.0.0.1:6379" }
        - { node: r, server: b, address: "127.0.0.1:6379" }
        - { node: s, server: b, address: "0.0.0.0:6379" }
      runs_from: [{ node: f }]
    expect:
      - { node: a, refused: r, severity: null }
      - { node: c, severity: warning }
      - { node: d, case: protected_since_7, severity: warning }
  - name: one master refuses its replica, and the replica of another has a wrong password
    given:
      node: [{ node: "h:1", state: answered }, { node: "h:2", state: answered }]
      member: [{ node: "h:1", role: master }, { node: "a:1", role: replica }]
      broken_connection:
        - { origin: "i:1", target: "h:1", purpose: replication, result: protected }
        - { origin: "i:2", target: "h:2", purpose: replication, result: wrong_password }
    expect: [{ node: "h:1", role: master }]
  - name: rejected connections of a full node, one with a password, one without protected mode, and a few after a start
    given:
      node:
        - { node: "h:1", auth_required: 0, uptime_seconds: 80 }
        - { node: "h:2", auth_required: 1, uptime_seconds: 80 }
        - { node: "h:3", auth_required: 0, uptime_seconds: 80 }
        - { node: "h:4", auth_required: 0, uptime_seconds: 9 }
      config:
        - { node: "h:1", name: protected-mode, value: "yes", origin: live }
        - { node: "h:2", name: protected-mode, value: "yes", origin: live }
        - { node: "h:3", name: protected-mode, value: "no", origin: live }
        - { node: "h:3", name: protected-mode, value: "yes", origin: /3.conf }
        - { node: "h:3", name: appendonly, value: "yes", origin: live }
        - { node: "h:4", name: protected-mode, value: "yes", origin: live }
      client_load:
        - { node: "h:1", connected: 100, limit_clients: 100 }
        - { node: "h:2", connected: 3, limit_clients: 100 }
        - { node: "h:3", connected: 3, limit_clients: 100 }
        - { node: "h:4", connected: 3, limit_clients: 100 }
      counter:
        - { node: "h:1", name: rejected_connections, total: 72, trend: recent }
        - { node: "h:2", name: rejected_connections, total: 72, trend: recent }
        - { node: "h:3", name: rejected_connections, total: 72, trend: recent }
        - { node: "h:4", name: rejected_connections, total: 2, trend: recent }
        - { node: "h:4", name: evicted_keys, total: 72, trend: recent }
    expect: []
  - name: a server has stopped rejecting connections
    given:
      node: [{ node: "h:1", state: answered, auth_required: 0 }]
      config: [{ node: "h:1", name: protected-mode, value: "yes", origin: live }]
      client_load: [{ node: "h:1", connected: 1, limit_clients: 99 }]
      counter: [{ node: "h:1", name: rejected_connections, total: 50, trend: recent }]
    expect: [{ node: "h:1", case: rejections, severity: notice }]
