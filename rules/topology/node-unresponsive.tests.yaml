tests:
  - name: a replica was stopped
    given:
      node: [{ node: "h:9004", port: 9004, state: unresponsive }, { node: "h:9001", port: 9001, state: answered }]
      member:
        - { node: "h:9004", role: replica, master: "h:9001", slot_count: 0, fail_votes: 5, observers: 5 }
        - { node: "h:9001", role: master, slot_count: 16384, fail_votes: 0, observers: 4 }
    expect: [{ node: "h:9004", port: 9004, role: replica, master: "h:9001", fail_votes: 5, why: frozen }]
  - name: the others still hear from it
    given:
      node: [{ node: "h:9002", port: 9002, state: unresponsive }]
      member: [{ node: "h:9002", role: master, slot_count: 5461, fail_votes: 0, observers: 5 }]
    expect: [{ node: "h:9002", why: frozen_or_paused }]
  - name: a ping waits for its pong
    given:
      node: [{ node: "h:9002", port: 9002, state: unresponsive }]
      member: [{ node: "h:9002", role: master, slot_count: 5461, fail_votes: 0, observers: 5 }]
      bus_silence: [{ node: "h:9002" }]
    expect: [{ node: "h:9002", why: frozen }]
  - name: a seed that nobody else names
    given:
      node: [{ node: "h:9001", port: 9001, state: unresponsive }]
    expect: [{ node: "h:9001", role: null, observers: null }]
  - name: dead, busy, loading and healthy nodes are something else
    given:
      node:
        - { node: "h:9001", state: refused }
        - { node: "h:9002", state: busy }
        - { node: "h:9003", state: loading }
        - { node: "h:9004", state: answered }
        - { node: "h:9005", state: timed_out }
    expect: []
  - name: a replaced master, while another node sends no pong
    given:
      node: [{ node: "h:1", state: unresponsive }]
      member: [{ node: "h:1", role: master, slot_count: 0, fail_votes: 0 }]
      shard: [{ master: "h:2", live_replicas: 1 }, { master: "h:4", live_replicas: 0 }]
      bus_silence: [{ node: "h:5" }]
    expect: [{ successor: "h:4", why: frozen_or_paused }]
  - name: clients have filled the accept queue of a frozen server, and the host of another node is down
    given:
      node: [{ node: "h:1", state: timed_out }, { node: "g:1", state: timed_out }]
      absent_member: [{ node: "h:1", reason: hung }, { node: "g:1", reason: host_unreachable }]
    expect: [{ case: full_backlog, node: "h:1" }]
  - name: a replica that discards its old dataset, and one that has frozen after its sync
    given:
      node: [{ node: "h:2", state: unresponsive }, { node: "h:3", state: unresponsive }]
      attached_replica:
        - { node: "h:1", replica: "h:2", state: online, offset: 0, lag_seconds: 1 }
        - { node: "h:1", replica: "h:3", state: online, offset: 0, lag_seconds: 9 }
    expect: [{ case: syncing, node: "h:2" }, { case: unexplained, node: "h:3" }]
