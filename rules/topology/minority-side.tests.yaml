tests:
  - name: a pasted view in which all masters are suspected
    given:
      member:
        - { id: "1", node: "h:1", slot_count: 9 }
        - { id: "2", node: "h:2", slot_count: 9 }
        - { id: "3", node: "h:3", slot_count: 9 }
      absent_member:
        - { id: "1", reason: host_unreachable, suspected: 1, may_serve: 1 }
        - { id: "2", reason: host_unreachable, suspected: 1, may_serve: 1 }
        - { id: "3", reason: host_unreachable, suspected: 1, may_serve: 1 }
      node: [{ node: "h:9", state: answered, origin: pasted }]
    expect: [{ case: pasted, silent: 3 }]
  - name: two of three masters are unreachable, and a stopped replica does not count
    given:
      member:
        - { id: "1", node: "h:1", slot_count: 9 }
        - { id: "2", node: "h:2", slot_count: 9 }
        - { id: "3", node: "h:3", slot_count: 9 }
        - { id: "4", node: "h:4", slot_count: 0 }
      absent_member:
        - { id: "1", reason: host_unreachable, suspected: 1, may_serve: 1 }
        - { id: "2", reason: host_unreachable, suspected: 1, may_serve: 1 }
        - { id: "4", reason: stopped, suspected: 1, may_serve: 0 }
    expect: [{ owners: 3, silent: 2, nodes: "h:1 h:2", case: null }]
  - name: half of the masters are unreachable
    given:
      member:
        - { id: "1", node: "h:1", slot_count: 9 }
        - { id: "2", node: "h:2", slot_count: 9 }
        - { id: "3", node: "h:3", slot_count: 9 }
        - { id: "4", node: "h:4", slot_count: 9 }
      absent_member:
        - { id: "1", reason: host_unreachable, suspected: 1, may_serve: 1 }
        - { id: "2", reason: host_unreachable, suspected: 1, may_serve: 1 }
    expect: [{ silent: 2 }]
  - name: one is stopped, and the unreachable one can't serve clients alone
    given:
      member:
        - { id: "1", node: "h:1", slot_count: 9 }
        - { id: "2", node: "h:2", slot_count: 9 }
        - { id: "3", node: "h:3", slot_count: 9 }
      absent_member:
        - { id: "1", reason: host_unreachable, suspected: 1, may_serve: 1 }
        - { id: "2", reason: stopped, suspected: 1, may_serve: 0 }
    expect: []
  - name: the other half is stopped
    given:
      member:
        - { id: "1", node: "h:1", slot_count: 9 }
        - { id: "2", node: "h:2", slot_count: 9 }
        - { id: "3", node: "h:3", slot_count: 9 }
        - { id: "4", node: "h:4", slot_count: 9 }
      absent_member:
        - { id: "1", reason: host_unreachable, suspected: 1, may_serve: 1 }
        - { id: "2", reason: host_unreachable, suspected: 1, may_serve: 1 }
        - { id: "3", reason: stopped, suspected: 1, may_serve: 0 }
        - { id: "4", reason: stopped, suspected: 1, may_serve: 0 }
    expect: []
  - name: unreachable only for rcdoctor
    given:
      member:
        - { id: "1", node: "h:1", slot_count: 9 }
        - { id: "2", node: "h:2", slot_count: 9 }
        - { id: "3", node: "h:3", slot_count: 9 }
      absent_member:
        - { id: "1", reason: host_unreachable, suspected: 0, may_serve: 1 }
        - { id: "2", reason: host_unreachable, suspected: 0, may_serve: 1 }
    expect: []
  - name: one of two masters is unreachable
    given:
      member:
        - { id: "1", node: "h:1", slot_count: 9 }
        - { id: "2", node: "h:2", slot_count: 9 }
      absent_member:
        - { id: "1", reason: host_unreachable, suspected: 1, may_serve: 1 }
    expect: []
  - name: the pods of two masters have come back empty
    given:
      member:
        - { id: "1", node: "h:1", slot_count: 9 }
        - { id: "2", node: "h:2", slot_count: 9 }
        - { id: "3", node: "h:3", slot_count: 9 }
      absent_member:
        - { id: "1", reason: replaced, suspected: 1, may_serve: 0 }
        - { id: "2", reason: replaced, suspected: 1, may_serve: 0 }
    expect: []
