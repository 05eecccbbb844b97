tests:
  - name: an hour
    given:
      broken_connection: [{ origin: "h:4", target: "h:1" }]
      member: [{ node: "h:1", slot_count: 9, fail_votes: 0, answered: 0 }, { node: "h:4", master: "h:1" }]
      node: [{ node: "h:4", node_timeout_ms: 3600000 }]
    expect: [{ node: "h:1", seconds: 3600 }]
  - name: the default
    given:
      broken_connection: [{ origin: "h:4", target: "h:1" }]
      member: [{ node: "h:1", slot_count: 9, fail_votes: 0, answered: 0 }, { node: "h:4", master: "h:1" }]
      node: [{ node: "h:4", node_timeout_ms: 15000 }]
    expect: []
  - name: the masters that replicas cannot reach are empty, already marked fail, or alive
    given:
      broken_connection:
        - { origin: "h:4", target: "h:1" }
        - { origin: "h:5", target: "h:2" }
        - { origin: "h:6", target: "h:3" }
      member:
        - { node: "h:1", slot_count: 0, fail_votes: 0, answered: 0 }
        - { node: "h:2", slot_count: 9, fail_votes: 3, answered: 0 }
        - { node: "h:3", slot_count: 9, fail_votes: 0, answered: 1 }
        - { node: "h:4", master: "h:1" }
        - { node: "h:5", master: "h:2" }
        - { node: "h:6", master: "h:3" }
      node:
        - { node: "h:4", node_timeout_ms: 3600000 }
        - { node: "h:5", node_timeout_ms: 3600000 }
        - { node: "h:6", node_timeout_ms: 3600000 }
    expect: []
  - name: only the replica of another shard has a long timeout
    given:
      broken_connection: [{ origin: "h:4", target: "h:1" }, { origin: "h:5", target: "h:1" }]
      member:
        - { node: "h:1", slot_count: 9, fail_votes: 0, answered: 0 }
        - { node: "h:4", master: "h:1" }
        - { node: "h:5", master: "h:2" }
      node: [{ node: "h:4", node_timeout_ms: 15000 }, { node: "h:5", node_timeout_ms: 3600000 }]
    expect: []
  - name: only rcdoctor cannot reach the master; its replica has lost another node
    given:
      broken_connection: [{ origin: rcdoctor, target: "h:1" }, { origin: "h:4", target: "h:2" }]
      member: [{ node: "h:1", slot_count: 9, fail_votes: 0, answered: 0 }, { node: "h:4", master: "h:1" }]
      node: [{ node: "h:4", node_timeout_ms: 3600000 }]
    expect: []
  - name: the host of one master went down 20 seconds ago, and another master has stalled for a moment
    given:
      member:
        - { node: "h:1", slot_count: 9, fail_votes: 0, answered: 0 }
        - { node: "h:2", slot_count: 9, fail_votes: 0, answered: 0 }
        - { node: "h:4", master: "h:1" }
        - { node: "h:5", master: "h:2" }
      node: [{ node: "h:4", node_timeout_ms: 120000 }, { node: "h:5", node_timeout_ms: 120000 }]
      bus_silence:
        - { observer: "h:3", node: "h:1", ping_age_ms: 18000 }
        - { observer: "h:3", node: "h:2", ping_age_ms: 1500 }
    expect: [{ node: "h:1" }]
  - name: the master has been down for three minutes, so the default timeout would disqualify its replica
    given:
      member: [{ node: "h:1", slot_count: 9, fail_votes: 0, answered: 0 }, { node: "h:4", master: "h:1" }]
      node: [{ node: "h:4", node_timeout_ms: 240000 }]
      broken_connection: [{ origin: "h:4", target: "h:1" }]
      takeover:
        - { replica: "h:4", data_age_seconds: 183, allowed_age_seconds: 2650 }
        - { replica: "h:5", data_age_seconds: 900, allowed_age_seconds: 2650 }
    expect: [{ node: "h:1", wanted_ms: 33147 }]
