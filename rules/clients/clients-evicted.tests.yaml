tests:
  - name: clients are evicted during the scan
    given:
      counter: [{ node: "h:1", name: evicted_clients, total: 107, trend: growing }]
      config: [{ node: "h:1", name: maxmemory-clients, value: "1048576", origin: live }]
    expect: [{ node: "h:1", evicted: 107, wanted_limit: 64mb, severity: null }]
  - name: clients were evicted long ago, and keys are evicted now
    given:
      counter:
        - { node: "h:1", name: evicted_clients, total: 9000, trend: past }
        - { node: "h:1", name: evicted_keys, total: 9000, trend: growing }
      config: [{ node: "h:1", name: maxmemory-clients, value: "1048576", origin: live }]
    expect: []
  - name: the failures have stopped
    given:
      counter: [{ node: "h:1", name: evicted_clients, total: 50, trend: recent, increase: 0 }]
      config: [{ node: "h:1", name: maxmemory-clients, value: "1048576", origin: live }]
    expect: [{ node: "h:1", severity: warning }]
  - name: the limit has been removed at run time
    given:
      counter: [{ node: "h:3", name: evicted_clients, total: 50, trend: recent, increase: 0 }]
      config:
        - { node: "h:1", name: maxmemory-clients, value: "5%", origin: live }
        - { node: "h:3", name: maxmemory-clients, value: "0", origin: live }
        - { node: "h:3", name: maxmemory-clients, value: "5%", origin: "/c/redis.conf" }
        - { node: "h:3", name: maxmemory, value: 1gb, origin: live }
    expect: []
