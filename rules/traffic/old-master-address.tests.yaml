tests:
  - name: a fixed address
    given:
      connect_failure:
        - { client: i, server: "a:6379", server_host: a, outcome: refused, count: 9, first_frame: 5, stream: 2 }
        - { client: e, server: "a:6379", server_host: a, outcome: refused, count: 5, first_frame: 4 }
      traffic_sentinel: [{ sentinel: "e:26379", name: shop, master: "b:6379", config_epoch: 1 }]
    expect: [{ client: i, server: "a:6379", master: "b:6379", count: 9 }]
  - name: the old master is a replica now
    given:
      traffic_error:
        - { client: i, node: "a:6379", command: SET, code: READONLY, count: 9, seconds: 4, last_frame: 60,
            stream: 2 }
      traffic_sentinel:
        - { sentinel: "e:26379", name: shop, master: "b:6380", config_epoch: 1 }
        - { sentinel: "f:26379", name: shop, master: "b:6380", config_epoch: 1 }
        - { sentinel: "f:26379", name: cart, master: "d:6380", config_epoch: 1 }
      resync: [{ replica: a, master: "b:6380", answer: unknown }, { replica: a, master: "b:6380", answer: full }]
    expect: [{ client: i, server: "a:6379", master: "b:6380", count: 9, state: replica }]
  - name: a client that finds the new one, a few refusals, no failover
    given:
      traffic_error:
        - { client: i, node: "a:6379", command: SET, code: READONLY, count: 9, seconds: 4, last_frame: 60 }
        - { client: h, node: "a:6379", command: SET, code: READONLY, count: 2, seconds: 4, last_frame: 60 }
        - { client: h, node: "c:6379", command: SET, code: READONLY, count: 9, seconds: 4, last_frame: 60 }
      traffic_command: [{ client: i, node: "b:6379", command: SET, writes: 1, last_frame: 90 }]
      traffic_sentinel:
        - { sentinel: "e:26379", name: shop, master: "b:6379", config_epoch: 1 }
        - { sentinel: "e:26379", name: cart, master: "d:6379", config_epoch: 0 }
      resync:
        - { replica: a, replica_port: 6379, master: "b:6379", answer: full }
        - { replica: c, replica_port: 6379, master: "d:6379", answer: full }
    expect: []
  - name: only Sentinels ask, another port
    given:
      connect_failure:
        - { client: e, server: "a:6379", server_host: a, outcome: refused, count: 5, first_frame: 4 }
        - { client: f, server: "a:6379", server_host: a, outcome: refused, count: 5, first_frame: 4 }
        - { client: i, server: "c:6380", server_host: c, outcome: refused, count: 9, first_frame: 5 }
        - { client: g, server: "c:6380", server_host: c, outcome: refused, count: 9, first_frame: 5 }
      traffic_sentinel:
        - { sentinel: "e:26379", name: shop, master: "b:6379", config_epoch: 1 }
        - { sentinel: "f:26379", name: shop, master: "b:6379", config_epoch: 1 }
        - { sentinel: "g:26379", name: cart, master: "d:6379", config_epoch: 0 }
    expect: []
  - name: others write to the new master, and this client only before, elsewhere, or reads
    given:
      traffic_error:
        - { client: i, node: "a:6379", command: SET, code: READONLY, count: 9, seconds: 4, last_frame: 60 }
      traffic_command:
        - { client: h, node: "b:6379", command: SET, writes: 1, last_frame: 90 }
        - { client: i, node: "c:6379", command: SET, writes: 1, last_frame: 90 }
        - { client: i, node: "b:6379", command: GET, writes: 0, last_frame: 90 }
        - { client: i, node: "b:6379", command: DEL, writes: 1, last_frame: 4 }
      traffic_sentinel: [{ sentinel: "e:26379", name: shop, master: "b:6379", config_epoch: 1 }]
      resync: [{ replica: a, replica_port: 6379, master: "b:6379", answer: full }]
    expect: [{ client: i, master: "b:6379" }]
  - name: another error
    given:
      traffic_error: [{ client: i, node: "a:6379", command: SET, code: OOM, count: 9, seconds: 4, last_frame: 60 }]
      traffic_sentinel: [{ sentinel: "e:26379", name: shop, master: "b:6379", config_epoch: 1 }]
      resync: [{ replica: a, replica_port: 6379, master: "b:6379", answer: full }]
    expect: []
  - name: a few attempts, a local health check, a dead master of another group, a group without a failover
    given:
      connect_failure:
        - { client: app, server: "a:6379", server_host: a, count: 2 }
        - { client: a, server: "a:6379", server_host: a, count: 9 }
        - { client: app, server: "c:6379", server_host: c, count: 9 }
        - { client: app, server: "d:6380", server_host: d, count: 9 }
      traffic_sentinel:
        - { sentinel: "s:26379", name: shop, master: "b:6379", config_epoch: 1 }
        - { sentinel: "s:26379", name: cart, master: "c:6379", config_epoch: 0 }
        - { sentinel: "s:26379", name: jobs, master: "e:6380", config_epoch: 0 }
    expect: []
  - name: with one port everywhere, a server that no Sentinel tries, and one that may belong to either of two groups
    given:
      connect_failure:
        - { client: app, server: "x:6379", server_host: x, count: 9 }
        - { client: app, server: "a:6379", server_host: a, count: 9 }
        - { client: s, server: "a:6379", server_host: a, count: 9 }
      traffic_sentinel:
        - { sentinel: "s:26379", name: shop, master: "b:6379", config_epoch: 1 }
        - { sentinel: "s:26379", name: cart, master: "c:6379", config_epoch: 0 }
    expect: []
  - name: the capture contains the failover, and only one client keeps trying the old master
    given:
      connect_failure:
        - { client: s, server: "a:6379", server_host: a, count: 30, last_at: "2027-01-01T10:00:20Z" }
        - { client: aware, server: "a:6379", server_host: a, count: 12, last_at: "2027-01-01T10:00:07Z" }
        - { client: fixed, server: "a:6379", server_host: a, count: 40, last_at: "2027-01-01T10:00:20Z" }
      traffic_sentinel:
        - { sentinel: "s:26379", name: shop, master: "a:6379", config_epoch: 0, last_at: "2027-01-01T10:00:06Z" }
        - { sentinel: "s:26379", name: shop, master: "b:6379", config_epoch: 1, last_at: "2027-01-01T10:00:20Z" }
    expect: [{ client: fixed, master: "b:6379", count: 40 }]
