tests:
  - name: it works
    given: { sentinel: [{ node: "s:1", tilt: 0 }] }
    expect: []
  - name: it is reported with its own group
    given:
      sentinel: [{ node: "s:1", tilt: 1, tilt_seconds: 7 }]
      sentinel_master: [{ node: "g:1", name: cache, master: "a:1" }, { node: "s:1", name: main, master: "h:1" }]
    expect: [{ node: "s:1", name: main, master: "h:1" }]
  - name: stated in pasted text or a log (tilt)
    given:
      reported_fault:
        - { node: "h:1", kind: tilt, text: x }
        - { node: "h:9", kind: other, text: x }
    expect: [{ case: reported, node: "h:1" }]
  - name: again and again in a log
    given: { sequence: [{ kind: tilt-loop, node: "s:1", count: 4 }, { kind: shared-id, node: "s:2" }] }
    expect: [{ case: timeline, node: "s:1" }]
  - name: a name is removed, of a master, a replica or a Sentinel; for f it only fails to resolve from here
    given:
      sentinel:
        - { node: a, tilt: 1 }
        - { node: b, tilt: 1 }
        - { node: c, tilt: 1 }
        - { node: d, tilt: 1 }
        - { node: e, tilt: 1 }
        - { node: f, tilt: 1 }
      node:
        - { node: "gone:1", state: unresolvable }
        - { node: "h:1", state: refused }
      sentinel_master:
        - { node: a, name: m, master: "gone:1", down: 1 }
        - { node: b, name: m, master: "h:1", down: 1 }
        - { node: f, name: m, master: "gone:1", down: 0 }
        - { node: f, name: other, master: "h:1", down: 1 }
      sentinel_replica:
        - { node: b, name: m, master: "gone:1", down: 0 }
        - { node: c, name: m, replica: "gone:1", down: 1 }
        - { node: f, name: m, replica: "gone:1", master: "gone:1", down: 0 }
      sentinel_peer:
        - { node: d, peer: "gone:1", down: 1 }
        - { node: f, peer: "gone:1", down: 0 }
      log_event:
        - { node: e, kind: name-unresolved, age_seconds: 2 }
        - { node: f, kind: name-unresolved, age_seconds: 9000 }
        - { node: f, kind: tilt, age_seconds: 2 }
    expect:
      - { node: a, case: name }
      - { node: b, case: name }
      - { node: c, case: name }
      - { node: d, case: name }
      - { node: e, case: name }
      - { node: f, case: null }
  - name: a waits for a lookup, b is between two, and c is frozen for another reason
    given:
      sentinel: [{ node: b, tilt: 1 }]
      node:
        - { node: a, host: a, state: unresponsive }
        - { node: b, host: b, state: answered }
        - { node: c, host: c, state: unresponsive }
        - { node: "kv:1", host: kv, state: refused }
      log_event:
        - { node: a, kind: name-unresolved, age_seconds: 8, text: "Failed to resolve hostname 'kv'" }
        - { node: b, kind: name-unresolved, age_seconds: 2, text: "Failed to resolve hostname 'kv'" }
        - { node: c, kind: name-unresolved, age_seconds: 9000 }
        - { node: c, kind: tilt, age_seconds: 2 }
    expect: [{ node: b, case: name, named: "kv:1" }, { node: a, case: lookup, named: "kv:1" }]
