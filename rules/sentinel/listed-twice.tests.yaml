tests:
  - name: listed by name and by address
    given:
      sentinel_master: [{ name: app, down: 0 }, { name: other, down: 1 }]
      sentinel_replica:
        - { node: "s:1", name: app, replica: "db:1", host: db, down: 0 }
        - { node: "s:1", name: app, replica: "db:1", host: 10.0.0.1, down: 0 }
    expect: [{ server: "db:1", sentinels: "s:1", can_reset: 1 }]
  - name: listed twice while the master is down
    given:
      sentinel_master: [{ name: app, down: 1 }]
      sentinel_replica:
        - { node: "s:1", name: app, replica: "db:1", host: db, down: 0 }
        - { node: "s:1", name: app, replica: "db:1", host: 10.0.0.1, down: 0 }
    expect: [{ can_reset: 0 }]
  - name: each Sentinel has one working entry
    given:
      sentinel_replica:
        - { node: "s:1", name: app, replica: "db:1", host: db, down: 0 }
        - { node: "s:1", name: app, replica: "db:1", host: 10.0.0.9, down: 1 }
        - { node: "s:2", name: app, replica: "db:1", host: 10.0.0.1, down: 0 }
    expect: []
  - name: monitored by name, which only some masters announce
    given:
      run: [{ kind: live }]
      sentinel_master:
        - { name: a, master: "a:1", host: a, replicas: 1 }
        - { name: b, master: "b:1", host: b, replicas: 1 }
        - { name: c, master: "c:1", host: c, replicas: 0 }
      config:
        - { node: "a:1", name: replica-announce-ip, value: "", origin: live }
        - { node: "b:1", name: replica-announce-ip, value: b, origin: live }
        - { node: "b:1", name: replica-announce-ip, value: "", origin: /b.conf }
        - { node: "b:1", name: save, value: "", origin: live }
        - { node: "c:1", name: replica-announce-ip, value: "", origin: live }
    expect: [{ case: after_failover, server: "a:1", host: a }]
  - name: monitored by address, which matters only if both the master and Sentinel announce names
    given:
      sentinel_master:
        - { node: "s:1", name: a, master: "a:1", host: 10.0.0.1, replicas: 1 }
        - { node: "s:2", name: b, master: "b:1", host: 10.0.0.2, replicas: 1 }
        - { node: "s:1", name: c, master: "c:1", host: "fd00::3", replicas: 1 }
      sentinel_replica: [{ node: "s:1", host: d }, { node: "s:2", host: 10.0.0.5 }]
      config:
        - { node: "a:1", name: replica-announce-ip, value: a, origin: live }
        - { node: "b:1", name: replica-announce-ip, value: b, origin: live }
        - { node: "c:1", name: replica-announce-ip, value: "", origin: live }
    expect: [{ case: after_failover, server: "a:1" }]
  - name: only config files were examined
    given:
      run: [{ kind: files }]
      sentinel_master: [{ name: a, master: "a:1", host: a, replicas: 1 }]
      config: [{ node: "a:1", name: replica-announce-ip, value: "", origin: live }]
    expect: []
