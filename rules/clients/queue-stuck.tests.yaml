tests:
  - name: nothing leaves a list that grows
    given:
      queue: [{ node: "h:1", kind: list, consumed: 0, growth: 5 }]
    expect: [{ case: unread, severity: null }]
  - name: a list that does not change may be no queue
    given:
      queue: [{ node: "h:1", kind: list, consumed: 0, growth: 0 }]
    expect: [{ case: unread, severity: notice }]
  - name: pops on the node may belong to the list
    given:
      queue: [{ node: "h:1", kind: list, growth: 5, unaccounted: 40 LPOP }]
    expect: [{ case: unknown, severity: notice }]
  - name: the workers fall behind
    given:
      queue: [{ node: "h:1", kind: list, consumed: 1, growth: 50, length: 900 }]
    expect: [{ case: grows, severity: null }]
  - name: the workers keep up
    given:
      queue: [{ node: "h:1", kind: list, consumed: 1, growth: 0, length: 900 }]
    expect: []
  - name: a group does not read
    given:
      queue: [{ node: "h:1", kind: stream, consumed: 0, growth: 5 }]
    expect: [{ case: group_unread, severity: null }]
  - name: a group acknowledges in batches, and one consumer has been idle for long
    given:
      queue: [{ node: "h:1", kind: stream, consumed: 1, unacknowledged_seconds: 60, held: 1, held_seconds: 400 }]
    expect: [{ case: unacknowledged, severity: notice }, { case: consumer_idle, severity: null }]
