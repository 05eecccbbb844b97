tests:
  - name: a replaced master, while another node sends no pong
    given:
      node: [{ node: "h:1", state: unresponsive }]
      member: [{ node: "h:1", role: master, slot_count: 0, fail_votes: 0 }]
      shard: [{ master: "h:2", live_replicas: 1 }, { master: "h:4", live_replicas: 0 }]
      bus_silence: [{ node: "h:5" }]
    expect: [{ successor: "h:4", why: frozen_or_paused }]
