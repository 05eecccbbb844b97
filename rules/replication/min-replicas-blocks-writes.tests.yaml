tests:
  - name: one is required, none is in sync
    given:
      write_refusal: [{ node: "h:9001", reason: too_few_replicas }]
      replication: [{ node: "h:9001", role: master, good_replicas: 0, replicas: 0 }]
      config:
        - { node: "h:9001", name: min-replicas-to-write, value: "1", origin: live }
        - { node: "h:9001", name: min-replicas-max-lag, value: "10", origin: live }
      shard: [{ master: "h:9001", replicas: 1 }]
    expect: [{ node: "h:9001", wanted: 1, good: 0, all_in_sync: 0 }]
  - name: the master rejects writes for another reason
    given:
      write_refusal: [{ node: "h:9001", reason: out_of_memory }]
      replication: [{ node: "h:9001", role: master, good_replicas: 1, replicas: 1 }]
      shard: [{ master: "h:9001" }]
    expect: []
  - name: in a capture, no replica is left
    given: { traffic_error: [{ client: i, node: "a:7001", command: SET, code: NOREPLICAS, count: 3, first_frame: 5 }] }
    expect: [{ case: capture, node: "a:7001", count: 3, clients: 1 }]
  - name: files with too few replicas, with enough, and with the condition switched off
    given:
      node: [{ node: a, origin: predicted }, { node: b, origin: predicted }, { node: c, origin: predicted }]
      shard: [{ master: a, replicas: 1 }, { master: b, replicas: 2 }, { master: c, replicas: 0 }]
      config_file: [{ node: a, role_unknown: 0 }, { node: other, role_unknown: 1 }]
      config:
        - { node: a, name: min-replicas-to-write, value: "2" }
        - { node: a, name: min-replicas-max-lag, value: "10" }
        - { node: a, name: timeout, value: "0" }
        - { node: b, name: min-replicas-to-write, value: "2" }
        - { node: c, name: min-replicas-to-write, value: "3" }
        - { node: c, name: min-replicas-max-lag, value: "0" }
    expect: [{ case: in_files, node: a, wanted: 2, replicas: 1 }]
  - name: a script chooses the roles
    given:
      node: [{ node: a, origin: predicted }]
      shard: [{ master: a, replicas: 0 }]
      config_file: [{ node: a, role_unknown: 1 }]
      config: [{ node: a, name: min-replicas-to-write, value: "1" }]
    expect: []
  - name: in a capture, another error
    given: { traffic_error: [{ client: i, node: "a:7001", command: SET, code: READONLY, count: 3, first_frame: 5 }] }
    expect: []
  - name: the running settings of each master count, and its dead replica is named
    given:
      write_refusal: [{ node: "h:1", reason: too_few_replicas }]
      replication:
        - { node: "h:1", role: master, good_replicas: 1 }
        - { node: "g:1", role: master, good_replicas: 1 }
      shard: [{ master: "h:1" }, { master: "g:1" }]
      config:
        - { node: "h:1", name: min-replicas-to-write, value: "2", origin: live }
        - { node: "h:1", name: min-replicas-max-lag, value: "0", origin: /h.conf }
        - { node: "g:1", name: min-replicas-to-write, value: "2", origin: /g.conf }
        - { node: "g:1", name: min-replicas-max-lag, value: "5", origin: live }
      member:
        - { node: "g:3", master: "g:1", answered: 0 }
        - { node: "h:2", master: "h:1", answered: 1 }
        - { node: "h:3", master: "h:1", answered: 0 }
    expect: [{ node: "h:1", gone: "h:3", max_lag: null }]
  - name: in a capture, one replica left for good and moved to another master, and one came back
    given:
      traffic_error: [{ client: app, node: "m:1", code: NOREPLICAS, count: 3 }]
      flow:
        - { stream: 1, client_host: left, server: "m:1", kind: replication, closed_by: client, last_frame: 10,
            last_at: t1 }
        - { stream: 2, client_host: back, server: "m:1", kind: replication, closed_by: client, last_frame: 20 }
        - { stream: 3, client_host: back, server: "m:1", kind: replication, last_frame: 90 }
        - { stream: 4, client_host: left, server: "m:2", kind: replication, closed_by: client, last_frame: 50 }
        - { stream: 5, client_host: left, server: "m:1", kind: client, closed_by: client, last_frame: 60 }
    expect: [{ node: "m:1", replica: left, left_at: t1, why: replica_left }]
  - name: a running master has a replica that the scan did not find
    given:
      node: [{ node: a, origin: observed }]
      shard: [{ master: a, replicas: 0 }]
      replication: [{ node: a, role: master, good_replicas: 1 }]
      config: [{ node: a, origin: live, name: min-replicas-to-write, value: "1" }]
    expect: []
