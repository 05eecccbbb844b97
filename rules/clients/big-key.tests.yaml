tests:
  - name: a large reply of last week
    given: { slow_entry: [{ node: "h:1", kind: large-reply, command: get, bytes: 20000000, age_seconds: 600000 }] }
    expect: []
