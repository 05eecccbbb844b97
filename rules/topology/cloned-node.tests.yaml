tests:
  - name: a host was copied
    given:
      broken_connection: [{ target: "h:7000", layer: address, result: clone }]
      probe: [{ kind: announced-address, node: "h:7000", target: "i:7000", result: clone, detail: aa }]
    expect: [{ node: "h:7000", clone: "i:7000", id: aa }]
  - name: another node answers there
    given:
      broken_connection: [{ target: "h:7000", layer: address, result: other_node }]
      probe: [{ kind: announced-address, node: "h:7000", target: "i:7000", result: other_node, detail: bb }]
    expect: []
  - name: one address keeps changing, another changed once
    given:
      node: [{ node: "h:1", id: aa }, { node: "h:2", id: bb }]
      log_event:
        - { kind: address-changed, subject_id: aa, recent_count: 207, age_seconds: 0 }
        - { kind: address-changed, subject_id: bb, recent_count: 1, age_seconds: 0 }
    expect: [{ node: "h:1", case: logged, times: 207 }]
  - name: in a capture, a cloned host
    given:
      bus_collision: [{ kind: node_id, node: "h1:7001", id: a1, other_node: "h9:7001", since_frame: 7 }]
    expect: [{ case: capture, id: a1, node: "h1:7001", clone: "h9:7001", frame: 7 }]
  - name: in a capture, two masters that share only an epoch
    given:
      bus_collision: [{ kind: config_epoch, node: "h1:7001", id: a1, other_node: "h9:7001", since_frame: 7 }]
    expect: []
  - name: one node has a copy, another announces the address of a third
    given:
      broken_connection:
        - { origin: rcdoctor, target: "h:1", purpose: redirect, result: clone }
        - { origin: rcdoctor, target: "h:1", purpose: bus, result: refused }
      probe:
        - { node: "h:1", kind: announced-address, target: "i:1", result: clone }
        - { node: "h:1", kind: bus-port, target: "h:1", result: refused }
        - { node: "h:2", kind: announced-address, target: "i:2", result: clone }
    expect: [{ node: "h:1", clone: "i:1" }]
  - name: the address changes are over, or the copy was reached, or two nodes claim one address
    given:
      node: [{ node: "h:1", id: aa }, { node: "h:2", id: bb }, { node: "h:3", id: cc }]
      log_event:
        - { kind: address-changed, recent_count: 90, subject_id: aa, age_seconds: 300 }
        - { kind: address-changed, recent_count: 90, subject_id: bb, age_seconds: 1 }
        - { kind: address-changed, recent_count: 90, subject_id: cc, age_seconds: 1 }
      probe: [{ node: "h:2", result: clone, detail: bb }]
      address_claim: [{ address: "h:3", id: dd, own: 1 }]
    expect: []
  - name: the address keeps changing, and the other clones and claims are unrelated
    given:
      node: [{ node: "h:1", id: aa }]
      log_event: [{ kind: address-changed, subject_id: aa, recent_count: 90, age_seconds: 1 }]
      probe: [{ node: "h:2", result: clone, detail: bb }, { node: "h:3", result: other_node, detail: aa }]
      address_claim:
        - { address: "h:1", id: aa, own: 1 }
        - { address: "h:1", id: old, own: 0 }
        - { address: "h:2", id: bb, own: 1 }
    expect: [{ node: "h:1", case: logged }]
