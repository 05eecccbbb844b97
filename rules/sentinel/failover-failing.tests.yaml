tests:
  - name: given up
    given:
      sentinel_master:
        - { node: "h:26379", name: main, master: "h:1", agreed_down: 1, down: 1, down_ms: 40000, down_after_ms: 5000,
            failover_timeout_ms: 180000 }
      log_event:
        - { node: "h:26379", kind: sentinel-failover-aborted, age_seconds: 10,
            text: -failover-abort-not-elected master main h 1 }
      member: [{ node: "h:2", role: replica, master: "h:1", answered: 1 }]
    expect:
      - { name: main, master: "h:1", seconds: 40, why: not_elected, replica: "h:2", pause_seconds: 360,
          nodes: "h:26379" }
  - name: it died a moment ago
    given:
      sentinel_master:
        - { node: "h:26379", name: main, master: "h:1", agreed_down: 1, down: 1, down_ms: 4000, down_after_ms: 5000 }
    expect: []
  - name: only one Sentinel thinks so
    given:
      sentinel_master:
        - { node: "h:26379", name: main, master: "h:1", agreed_down: 0, down: 1, down_ms: 40000, down_after_ms: 5000 }
    expect: []
  - name: in a capture, the quorum needs a Sentinel that is down
    given:
      traffic_sentinel:
        - { sentinel: "b:26379", name: shop, master: "a:6379", epoch: 0, config_epoch: 0, down_queries: 9,
            vote_requests: 0, last_frame: 90 }
      connect_failure: [{ client: b, server: "a:6379", outcome: refused, count: 9, seconds: 9.0, first_frame: 5 }]
    expect: [{ case: capture, reason: no_quorum }]
  - name: stated in pasted text or a log (sentinel-failover-aborted)
    given:
      reported_fault:
        - { node: "h:1", kind: sentinel-failover-aborted, text: no-good-slave }
        - { node: "h:9", kind: other, text: x }
    expect: [{ case: reported, node: "h:1", why: no_replica }]
  - name: in a capture, one of two Sentinels is left
    given:
      traffic_sentinel:
        - { sentinel: "b:26379", name: shop, master: "a:6379", epoch: 2, first_epoch: 1, config_epoch: 0,
            last_frame: 90 }
      connect_failure: [{ client: b, server: "a:6379", outcome: refused, count: 9, seconds: 9.0, first_frame: 5 }]
    expect: [{ master: "a:6379", sentinels: 1, epoch: 2, config_epoch: 0, attempts: 9 }]
  - name: in a capture, the host of the master had two of three Sentinels
    given:
      traffic_sentinel:
        - { sentinel: "b:26379", name: shop, master: "a:6379", epoch: 0, config_epoch: 0, down_queries: 0,
            vote_requests: 0, last_frame: 90 }
      connect_failure:
        - { client: b, server: "a:6379", server_host: a, outcome: unanswered, count: 9, syns: 9, seconds: 9.0,
            first_frame: 5 }
        - { client: b, server: "a:26379", server_host: a, outcome: unanswered, count: 1, syns: 9, seconds: 0.0,
            first_frame: 6 }
        - { client: b, server: "a:26380", server_host: a, outcome: unanswered, count: 1, syns: 9, seconds: 0.0,
            first_frame: 6 }
    expect: [{ master: "a:6379", sentinels: 1, reason: no_majority }]
  - name: in a capture, two of three Sentinels are left, and a replica is down
    given:
      traffic_sentinel:
        - { sentinel: "b:26379", name: shop, master: "a:6379", epoch: 0, config_epoch: 0, down_queries: 0,
            vote_requests: 0, last_frame: 90 }
        - { sentinel: "c:26379", name: shop, master: "a:6379", epoch: 0, config_epoch: 0, down_queries: 0,
            vote_requests: 0, last_frame: 90 }
      connect_failure:
        - { client: b, server: "a:6379", server_host: a, outcome: refused, count: 9, syns: 9, seconds: 9.0,
            first_frame: 5 }
        - { client: b, server: "a:26379", server_host: a, outcome: refused, count: 9, syns: 9, seconds: 9.0,
            first_frame: 6 }
        - { client: b, server: "d:6379", server_host: d, outcome: refused, count: 9, syns: 9, seconds: 9.0,
            first_frame: 6 }
    expect: []
  - name: in a capture, it is back, another was elected, nobody has tried, a moment
    given:
      traffic_sentinel:
        - { sentinel: "b:26379", name: a, master: "a:6379", epoch: 2, config_epoch: 0, last_frame: 90 }
        - { sentinel: "b:26379", name: b, master: "c:6379", epoch: 2, config_epoch: 0, last_frame: 90 }
        - { sentinel: "b:26379", name: b, master: "d:6379", epoch: 2, config_epoch: 2, last_frame: 99 }
        - { sentinel: "b:26379", name: c, master: "e:6379", epoch: 2, config_epoch: 2, last_frame: 90 }
        - { sentinel: "b:26379", name: d, master: "f:6379", epoch: 2, config_epoch: 0, last_frame: 90 }
      connect_failure:
        - { client: b, server: "a:6379", outcome: refused, count: 9, seconds: 9.0, first_frame: 5 }
        - { client: b, server: "c:6379", outcome: refused, count: 9, seconds: 9.0, first_frame: 5 }
        - { client: b, server: "e:6379", outcome: refused, count: 9, seconds: 9.0, first_frame: 5 }
        - { client: b, server: "f:6379", outcome: refused, count: 9, seconds: 2.0, first_frame: 5 }
      flow: [{ client_host: b, server: "a:6379", handshake: answered, first_frame: 60 }]
    expect: []
  - name: in a capture, a Sentinel that was silent since then is down
    given:
      traffic_sentinel:
        - { sentinel: "b:26379", name: shop, master: "a:6379", epoch: 0, config_epoch: 0, down_queries: 0,
            vote_requests: 0, last_frame: 90 }
        - { sentinel: "c:26379", name: shop, master: "a:6379", epoch: 0, config_epoch: 0, down_queries: 0,
            vote_requests: 0, last_frame: 3 }
      connect_failure:
        - { client: b, server: "a:6379", server_host: a, outcome: refused, count: 9, syns: 9, seconds: 9.0,
            first_frame: 5 }
        - { client: b, server: "c:26379", server_host: c, outcome: refused, count: 1, syns: 1, seconds: 0.0,
            first_frame: 6 }
      flow:
        - { client_host: b, server: "c:26379", handshake: missed, first_frame: 70 }
        - { client_host: b, server: "c:26379", handshake: answered, first_frame: 2 }
        - { client_host: b, server: "d:26379", handshake: answered, first_frame: 70 }
    expect: [{ master: "a:6379", sentinels: 1 }]
  - name: in a capture, an application looks for the Sentinel
    given:
      traffic_sentinel:
        - { sentinel: "b:26379", name: shop, master: "a:6379", epoch: 0, config_epoch: 0, down_queries: 0,
            vote_requests: 0, last_frame: 90 }
      connect_failure:
        - { client: b, server: "a:6379", server_host: a, outcome: refused, count: 9, syns: 9, seconds: 9.0,
            first_frame: 5 }
        - { client: i, server: "c:26379", server_host: c, outcome: refused, count: 1, syns: 4, seconds: 0.0,
            first_frame: 6 }
    expect: []
  - name: in a capture, the last packet of the capture
    given:
      traffic_sentinel:
        - { sentinel: "b:26379", name: shop, master: "a:6379", epoch: 0, config_epoch: 0, down_queries: 0,
            vote_requests: 0, last_frame: 90 }
      connect_failure:
        - { client: b, server: "a:6379", server_host: a, outcome: refused, count: 9, syns: 9, seconds: 9.0,
            first_frame: 5 }
        - { client: b, server: "c:26379", server_host: c, outcome: unanswered, count: 1, syns: 1, seconds: 0.0,
            first_frame: 6 }
    expect: []
  - name: in a capture, the other Sentinel is back
    given:
      traffic_sentinel:
        - { sentinel: "b:26379", name: shop, master: "a:6379", epoch: 0, config_epoch: 0, down_queries: 0,
            vote_requests: 0, last_frame: 90 }
      connect_failure:
        - { client: b, server: "a:6379", server_host: a, outcome: refused, count: 9, syns: 9, seconds: 9.0,
            first_frame: 5 }
        - { client: b, server: "c:26379", server_host: c, outcome: refused, count: 1, syns: 4, seconds: 0.0,
            first_frame: 6 }
      flow: [{ client_host: b, server: "c:26379", handshake: answered, first_frame: 70 }]
    expect: []
  - name: the log has no recent reason, and the replica with the newest data is proposed
    given:
      sentinel_master: [{ node: "s:1", name: main, master: "h:1", agreed_down: 1, down_ms: 40000, down_after_ms: 5000 }]
      log_event:
        - { node: "s:1", kind: sentinel-failover-aborted, age_seconds: 9000, text: -failover-abort-not-elected }
        - { node: "s:1", kind: sentinel-failover, age_seconds: 100, text: +switch-master }
        - { node: "t:1", kind: sentinel-failover-aborted, age_seconds: 10, text: -failover-abort-no-good-slave }
      member:
        - { node: "h:2", master: "h:1", answered: 1 }
        - { node: "h:3", master: "h:1", answered: 1 }
        - { node: "g:2", master: "g:1", answered: 1 }
      replication:
        - { node: "h:2", applied_offset: 10 }
        - { node: "h:3", applied_offset: 20 }
        - { node: "g:2", applied_offset: 90 }
    expect: [{ why: unknown, text: null, replica: "h:3" }]
  - name: in a capture, the master answered before it died, and Sentinels also name other masters
    given:
      traffic_sentinel:
        - { sentinel: "s:26379", name: shop, master: "old:1", epoch: 0, config_epoch: 0, last_frame: 2 }
        - { sentinel: "s:26379", name: shop, master: "m:1", epoch: 2, first_epoch: 1, config_epoch: 1, last_frame: 90 }
        - { sentinel: "t:26379", name: shop, master: "m:1", epoch: 2, first_epoch: 1, config_epoch: 1, last_frame: 95 }
        - { sentinel: "s:26379", name: cart, master: "c:1", epoch: 2, config_epoch: 2, last_frame: 99 }
      connect_failure: [{ client: s, server: "m:1", outcome: refused, count: 9, seconds: 9.0, first_frame: 5 }]
      flow:
        - { server: "m:1", handshake: answered, first_frame: 3 }
        - { server: "m:1", handshake: refused, first_frame: 60 }
    expect: [{ master: "m:1", sentinels: 2, reason: election }]
  - name: in a capture, another group raised the epoch long ago, and down-after-milliseconds has not passed
    given:
      traffic_sentinel:
        - { sentinel: "s:26379", name: shop, master: "m:1", epoch: 2, first_epoch: 2, config_epoch: 0, down_queries: 0,
            last_frame: 90 }
      connect_failure: [{ client: s, server: "m:1", outcome: refused, count: 9, seconds: 9.0, first_frame: 5 }]
    expect: []
  - name: every replica rejects the Sentinels
    given:
      sentinel_master: [{ node: "s:1", name: main, master: "h:1", agreed_down: 1, down_ms: 40000, down_after_ms: 5000 }]
      authentication:
        - { origin: "s:1", target: "h:2", purpose: sentinel_server, variant: running,
            name: main, result: no_permission, failing: 0 }
        - { origin: "s:1", target: "h:3", purpose: sentinel_server, variant: running,
            name: main, result: wrong_password, failing: 1 }
        - { origin: "s:1", target: "h:1", purpose: sentinel_server, variant: running,
            name: main, result: accepted, failing: 0 }
        - { origin: "s:1", target: "h:2", purpose: sentinel_server, variant: saved,
            name: main, result: accepted, failing: 0 }
        - { origin: "s:1", target: "s:2", purpose: client, variant: running, name: main, result: accepted, failing: 0 }
        - { origin: "s:1", target: "g:2", purpose: sentinel_server, variant: running,
            name: cart, result: accepted, failing: 0 }
    expect: [{ name: main, rejected: 1 }]
  - name: the reply to SENTINEL FAILOVER
    given:
      reported_fault: [{ node: "s:1", kind: sentinel-failover-aborted, count: 1, text: NOGOODSLAVE }]
    expect: [{ case: reported, why: no_replica }]
  - name: the new master is promoted, and a replica still loads its full sync
    given:
      sentinel_master:
        - { node: "s:1", name: main, master: "h:1", down: 1, agreed_down: 1, down_ms: 60000, down_after_ms: 5000,
            failover_state: reconf_slaves }
    expect: []
