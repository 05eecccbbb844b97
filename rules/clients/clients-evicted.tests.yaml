tests:
  - name: all the time
    given:
      info: [{ node: "h:1", section: Stats, field: evicted_clients, value: "107" }]
      node: [{ node: "h:1", uptime_seconds: 60 }]
      config: [{ node: "h:1", name: maxmemory-clients, value: "1048576", origin: live }]
    expect: [{ node: "h:1", evicted: 107, wanted_limit: 64mb }]
  - name: once, long ago
    given:
      info: [{ node: "h:1", section: Stats, field: evicted_clients, value: "3" }]
      node: [{ node: "h:1", uptime_seconds: 86400 }]
      config: [{ node: "h:1", name: maxmemory-clients, value: "1048576", origin: live }]
    expect: []
  - name: the failures have stopped
    given:
      node: [{ node: "h:1", state: answered, user: default, uptime_seconds: 60 }]
      info: [{ node: "h:1", field: evicted_clients, value: "50" }]
      config: [{ node: "h:1", name: maxmemory-clients, origin: live, value: "10%" }]
      past_failure: [{ node: "h:1", name: evicted_clients }]
    expect: [{ node: "h:1", severity: warning }]
  - name: the failures have stopped only on another node
    given:
      node: [{ node: "h:1", state: answered, user: default, uptime_seconds: 60 }]
      info: [{ node: "h:1", field: evicted_clients, value: "50" }]
      config: [{ node: "h:1", name: maxmemory-clients, origin: live, value: "10%" }]
      past_failure: [{ node: "h:2", name: evicted_clients }]
    expect: [{ node: "h:1", severity: null }]
  - name: three nodes evicted clients long ago; one does so again, one has dropped its limit since
    given:
      info:
        - { node: "h:1", field: evicted_clients, value: "9" }
        - { node: "h:2", field: evicted_clients, value: "9" }
        - { node: "h:3", field: evicted_clients, value: "9000" }
        - { node: "h:1", field: evicted_keys, value: "9000" }
      node: [{ node: "h:1", uptime_seconds: 86400 }, { node: "h:2", uptime_seconds: 86400 },
        { node: "h:3", uptime_seconds: 60 }]
      rate: [{ node: "h:1", name: evicted_clients, difference: 2 }, { node: "h:2", name: evicted_keys, difference: 50 }]
      config:
        - { node: "h:1", name: maxmemory-clients, value: "5%", origin: live }
        - { node: "h:2", name: maxmemory-clients, value: "5%", origin: live }
        - { node: "h:3", name: maxmemory-clients, value: "0", origin: live }
        - { node: "h:3", name: maxmemory-clients, value: "5%", origin: "/c/redis.conf" }
        - { node: "h:3", name: maxmemory, value: 1gb, origin: live }
    expect: [{ node: "h:1", evicted: 9 }]
