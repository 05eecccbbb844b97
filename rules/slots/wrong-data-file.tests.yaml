tests:
  - name: the files of three masters were rotated, so no two are swapped
    given:
      stray_keys:
        - { node: "h:1", owner: "h:2", slot_count: 1000, importing: 0 }
        - { node: "h:2", owner: "h:3", slot_count: 1000, importing: 0 }
        - { node: "h:3", owner: "h:1", slot_count: 1000, importing: 0 }
    expect: [{ node: "h:1", how: foreign }, { node: "h:2", how: foreign }, { node: "h:3", how: foreign }]
  - name: keys of slots that are being imported or have no owner, and deletions that are few, old or unrelated
    given:
      stray_keys:
        - { node: "h:1", owner: "h:2", slot_count: 1000, importing: 1 }
        - { node: "h:2", slot_count: 1000, importing: 0 }
      log_event:
        - { node: "h:1", kind: keys-of-foreign-slot, since_start: 1, count: 2, text: Deleting keys in the slot. }
        - { node: "h:2", kind: keys-of-foreign-slot, since_start: 0, count: 900, text: Deleting keys in the slot. }
    expect: []
