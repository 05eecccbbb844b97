tests:
  - name: one slot was taken from its owner
    given:
      slot_gap: [{ slots: "42", slot_count: 1, owner: "h:9001", owner_reason: neighbours, keys: 3 }]
      member: [{ node: "h:9001", slot_count: 5460 }]
    expect: [{ slots: "42", slot_count: 1, owner: "h:9001", owner_reason: neighbours, keys: 3 }]
  - name: two gaps are one finding
    given:
      slot_gap:
        - { slots: "42", slot_count: 1, owner: "h:9001", owner_reason: keys }
        - { slots: "100-199", slot_count: 100, first_slot: 100, last_slot: 199 }
      member: [{ node: "h:9001", slot_count: 16283 }]
    expect: [{ slots: "42,100-199", slot_count: 101, owner: null, first_slot: 100, last_slot: 199 }]
  - name: the cluster has not been formed
    given:
      slot_gap: [{ slots: "0-16383", slot_count: 16384 }]
      member: [{ node: "h:9001", slot_count: 0 }]
    expect: []
  - name: all slots have an owner
    given: { member: [{ node: "h:9001", slot_count: 16384 }] }
    expect: []
  - name: in a capture, a deleted slot
    given: { bus_coverage: [{ missing: "5", missing_count: 1, masters: 3, unheard: 0, frame: 9 }] }
    expect: [{ case: capture, slots: "5", slot_count: 1, masters: 3 }]
  - name: in a capture, clients ask for a deleted slot
    given:
      traffic_error:
        - { client: h9, node: "h1:7001", command: GET, code: CLUSTERDOWN, reason: Hash slot not served, count: 2,
            first_frame: 5 }
    expect: [{ case: not_served, node: "h1:7001", count: 2, clients: 1 }]
  - name: stated in pasted text or a log (slots-uncovered)
    given:
      reported_fault:
        - { node: "h:1", kind: slots-uncovered, text: x }
        - { node: "h:9", kind: other, text: x }
    expect: [{ case: reported, node: "h:1" }]
  - name: stated in pasted text or a log (slots-unlisted)
    given:
      reported_fault:
        - { node: "h:1", kind: slots-unlisted, slots: "5", text: x }
        - { node: "h:9", kind: other, slots: "5", text: x }
    expect: [{ case: unlisted, node: "h:1" }]
  - name: in a capture, all there
    given: { bus_coverage: [{ missing: "", missing_count: 0, masters: 3, unheard: 0, frame: 9 }] }
    expect: []
  - name: in a capture, a master that was not heard
    given: { bus_coverage: [{ missing: "5", missing_count: 1, masters: 3, unheard: 1, frame: 9 }] }
    expect: []
  - name: in a capture, no master was heard
    given: { bus_coverage: [{ missing: "0-16383", missing_count: 16384, masters: 0, unheard: 0, frame: 9 }] }
    expect: []
  - name: in a capture, the whole cluster is down, another code
    given:
      traffic_error:
        - { client: h9, node: "h1:7001", command: GET, code: CLUSTERDOWN, reason: The cluster is down, count: 2,
            first_frame: 5 }
        - { client: h9, node: "h1:7001", command: GET, code: ERR, reason: Hash slot not served, count: 2,
            first_frame: 5 }
    expect: []
  - name: in a capture, slots are assigned afterwards
    given:
      traffic_error:
        - { client: h9, node: "h1:7001", command: GET, code: CLUSTERDOWN, reason: Hash slot not served, count: 2,
            first_frame: 5, last_frame: 7 }
      traffic_command: [{ client: h8, node: "h1:7001", command: CLUSTER ADDSLOTSRANGE, last_frame: 8 }]
    expect: []
  - name: in a capture, before, at another node, another command
    given:
      traffic_error:
        - { client: h9, node: "h1:7001", command: GET, code: CLUSTERDOWN, reason: Hash slot not served, count: 2,
            first_frame: 5, last_frame: 7 }
      traffic_command:
        - { client: h8, node: "h1:7001", command: CLUSTER ADDSLOTS, last_frame: 7 }
        - { client: h8, node: "h2:7001", command: CLUSTER ADDSLOTS, last_frame: 8 }
        - { client: h8, node: "h1:7001", command: CLUSTER SLOTS, last_frame: 8 }
    expect: [{ count: 2 }]
  - name: in a capture, one node's latest slot map has a gap, and another's had one before
    given:
      traffic_slot_map:
        - { client: a, node: "h:1", covered_slots: 16000, last_frame: 9 }
        - { client: a, node: "h:2", covered_slots: 16000, last_frame: 5 }
        - { client: b, node: "h:2", covered_slots: 16384, last_frame: 9 }
      traffic_command: [{ command: GET, last_frame: 20 }]
    expect: [{ case: slot_map, node: "h:1", slot_count: 384 }]
  - name: in a capture, slots are assigned after the map
    given:
      traffic_slot_map: [{ client: a, node: "h:1", covered_slots: 0, last_frame: 9 }]
      traffic_command: [{ command: CLUSTER ADDSLOTS, last_frame: 20 }]
    expect: []
  - name: nodes that have met and have no slots, beside one in a handshake and one that is known from its files
    given:
      node: [{ node: "h:1", origin: observed }, { node: "h:2", origin: observed }, { node: "h:3", origin: predicted }]
      cluster_info:
        - { node: "h:1", known_nodes: 2, slots_assigned: 0 }
        - { node: "h:2", known_nodes: 2, slots_assigned: 0 }
        - { node: "h:3", known_nodes: 2, slots_assigned: 0 }
      member: [{ node: "h:1", observers: 1 }, { node: "h:2", observers: 0 }, { node: "h:3", observers: 1 }]
    expect: [{ case: no_slots, node: "h:1", nodes: 1 }]
  - name: one of them has slots
    given:
      node: [{ node: "h:1", origin: observed }]
      cluster_info: [{ node: "h:1", known_nodes: 2, slots_assigned: 9 }]
      member: [{ node: "h:1", observers: 1 }]
    expect: []
