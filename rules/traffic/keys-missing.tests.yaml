tests:
  - name: a slot moves without its keys
    given:
      traffic_pattern: [{ client: c, node: "h:2", access_pattern: misses_elsewhere, count: 60, first_frame: 90 }]
      traffic_action: [{ client: o, node: "h:2", command: CLUSTER SETSLOT, name: node, frame: 50 }]
    expect: [{ node: "h:2", case: slot }]
  - name: two unrelated servers use the same names
    given: { traffic_pattern: [{ client: c, node: "h:2", access_pattern: misses_elsewhere, count: 60,
        first_frame: 90 }] }
    expect: []
  - name: a load balancer alternates between two masters
    given:
      traffic_pattern:
        - { client: lb, node: "h:1", access_pattern: misses_elsewhere, count: 60, first_frame: 90 }
        - { client: lb, node: "h:2", access_pattern: misses_elsewhere, count: 50, first_frame: 95 }
      traffic_command:
        - { client: lb, node: "h:1", command: SET, writes: 1, replies: 100, errors: 0 }
        - { client: lb, node: "h:2", command: SET, writes: 1, replies: 100, errors: 0 }
    expect: [{ case: independent }, { case: independent }]
  - name: a lagging replica was promoted
    given:
      traffic_pattern: [{ client: c, node: "h:2", access_pattern: misses_elsewhere, count: 60, first_frame: 90 }]
      traffic_event: [{ node: "h:2", kind: promoted, frame: 50 }]
    expect: [{ case: failover }]
  - name: reads miss on a master before it gets a slot and is promoted; a refused SETSLOT and other nodes do not count
    given:
      traffic_pattern: [{ client: c, node: "h:2", access_pattern: misses_elsewhere, count: 60, first_frame: 90 }]
      traffic_action:
        - { node: "h:2", name: importing, frame: 10 }
        - { node: "h:2", name: node, refusal: ERR, frame: 20 }
        - { node: "h:3", name: node, frame: 30 }
        - { node: "h:2", name: node, frame: 500 }
      traffic_event:
        - { node: "h:2", kind: fail, frame: 40 }
        - { node: "h:3", kind: promoted, frame: 50 }
        - { node: "h:2", kind: promoted, frame: 600 }
      bus_node: [{ node: "h:2", role: master }]
    expect: []
  - name: a replica misses a few times, and has other anomalies
    given:
      traffic_pattern:
        - { client: c, node: "h:2", access_pattern: misses_elsewhere, count: 3 }
        - { client: c, node: "h:2", access_pattern: split_request, count: 60 }
      bus_node: [{ node: "h:2", role: replica }]
    expect: []
  - name: two servers miss for one client, but one of them refuses its writes, and a third misses for another client
    given:
      traffic_pattern:
        - { client: c, node: "h:1", access_pattern: misses_elsewhere, count: 60 }
        - { client: c, node: "h:2", access_pattern: misses_elsewhere, count: 60 }
        - { client: d, node: "h:3", access_pattern: misses_elsewhere, count: 60 }
      traffic_command:
        - { node: "h:1", command: SET, writes: 1, replies: 100, errors: 0 }
        - { node: "h:2", command: SET, writes: 1, replies: 100, errors: 100 }
        - { node: "h:2", command: GET, writes: 0, replies: 100, errors: 0 }
        - { node: "h:3", command: SET, writes: 1, replies: 100, errors: 0 }
    expect: []
  - name: a client asks Sentinel, and then misses the keys that it wrote to the old master
    given:
      traffic_pattern: [{ client: c, node: "b:1", access_pattern: misses_elsewhere, count: 60, first_frame: 90 }]
      traffic_command:
        - { client: c, node: "a:1", command: SET, writes: 1, last_frame: 70 }
        - { client: c, node: "s:1", command: SENTINEL, writes: 0, last_frame: 80 }
    expect: [{ node: "b:1", case: failover }]
  - name: the old master acknowledges writes for eleven seconds, and then syncs from a busier master
    given:
      flow: &flow [{ stream: 1, closed_by: client, last_at: "2027-01-01T10:00:04Z" }]
      resync: &behind
        - &link { replica: b, master: "a:1", answer: unknown, stream: 1, silent_seconds: 0.5, stream_bytes: 6400,
            at: "2027-01-01T10:00:01Z" }
        - { replica: a, replica_port: 1, master: "b:1", answer: full, asked_replid: x, asked_offset: 35000, replid: y,
            offset: 90000, at: "2027-01-01T10:00:15Z", frame: 90 }
      traffic_command:
        - &late { node: "a:1", command: SET, writes: 1, last_success_at: "2027-01-01T10:00:15Z" }
    expect: [{ case: discarded, node: "b:1", old: "a:1", proof: shown, sync: synced }]
  - name: the writes pause for the failover and are rejected afterwards, while a worker polls an empty list
    given:
      flow: *flow
      resync: *behind
      traffic_command:
        - { node: "a:1", command: SET, writes: 1, last_success_at: "2027-01-01T10:00:03Z" }
        - { node: "a:1", command: RPOP, writes: 1 }
        - { node: "a:1", command: GET, writes: 0, last_success_at: "2027-01-01T10:00:15Z" }
    expect: []
  - name: the client's host sees the promotion and later writes, but no replication
    given:
      traffic_sentinel:
        - { name: m, master: "a:1", config_epoch: 0 }
        - { name: m, master: "b:1", config_epoch: 1, first_at: "2027-01-01T10:00:05Z" }
      traffic_command: [*late]
    expect: [{ case: discarded, proof: shown, sync: unseen }]
  - name: the new master's host sees only that the old master is ahead
    given:
      flow: *flow
      resync: &ahead
        - *link
        - { replica: a, replica_port: 1, master: "b:1", answer: second_channel, asked_replid: x, asked_offset: 11742,
            replid: y, offset: 1535, at: "2027-01-01T10:00:15Z", frame: 90 }
    expect: [{ case: discarded, proof: likely, ahead: 10207 }]
  - name: the old master is ahead only by the hello messages that were queued during a partition
    given:
      flow: *flow
      resync: *ahead
      traffic_sentinel: [{ sentinel: "s:1", name: m, master: "a:1", config_epoch: 0, down_queries: 7 }]
    expect: []
  - name: another replica of the old master is ahead of the promoted replica
    given:
      flow: *flow
      traffic_action: [{ node: "b:1", command: SLAVEOF, name: no one, at: "2027-01-01T10:00:04Z" }]
      resync:
        - *link
        - { replica: c, replica_port: 1, master: "b:1", answer: full, asked_replid: x, asked_offset: 51875, replid: y,
            offset: 43672, at: "2027-01-01T10:00:05Z", frame: 90 }
    expect: []
