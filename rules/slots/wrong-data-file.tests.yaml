tests:
  - name: dumps were restored to the wrong masters
    given:
      stray_keys:
        - { node: "h:1", owner: "h:2", slots: "5000-5999", slot_count: 1000, keys: 3000, importing: 0 }
        - { node: "h:2", owner: "h:1", slots: "0-999", slot_count: 1000, keys: 3000, importing: 0 }
    expect: [{ node: "h:1", other: "h:2", slots: 1000, how: swapped }]
  - name: deleted at the start
    given:
      log_event:
        - { node: "h:1", kind: keys-of-foreign-slot, since_start: 1, count: 5461, text: Deleting keys in the slot. }
    expect: [{ node: "h:1", slots: 5461, how: deleted }]
  - name: some keys of a broken move
    given: { stray_keys: [{ node: "h:1", owner: "h:2", slots: "5000", slot_count: 1, keys: 30, importing: 0 }] }
    expect: []
  - name: keys that were written since the start
    given:
      stray_keys: [{ node: "h:1", owner: "h:2", slots: "5000-5999", slot_count: 1000, keys: 3000, importing: 0 }]
      persistence: [{ node: "h:1", loaded_keys: 0 }]
    expect: []
  - name: it loaded them, and another node loaded none
    given:
      stray_keys: [{ node: "h:1", owner: "h:2", slots: "5000-5999", slot_count: 1000, keys: 3000, importing: 0 }]
      persistence: [{ node: "h:1", loaded_keys: 3000 }, { node: "h:2", loaded_keys: 0 }]
    expect: [{ node: "h:1" }]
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
