tests:
  - name: a hash of 300,000 fields on a server that does not count sizes
    given:
      largest_key:
        - { node: "h:9001", kind: hash, bytes: 21000000, searched: 5000 }
        - { node: "h:9002", kind: list, bytes: 3000000, searched: 5000 }
    expect: [{ case: measured, node: "h:9001", what: hashes, bytes: 21000000 }]
  - name: a hash with a million fields
    given:
      key_size:
        - { node: "h:9001", database: 0, kind: hashes, unit: items, at_least: 1048576, keys: 1 }
        - { node: "h:9001", database: 0, kind: hashes, unit: items, at_least: 16, keys: 100 }
      node: [{ node: "h:9001", role: master }]
    expect: [{ node: "h:9001", what: hashes, keys: 1, size: 1048576, unit: items }]
  - name: a reply of 20 MB
    given: { slow_entry: [{ node: "h:9001", kind: large-reply, command: hgetall, bytes: 20000000, age_seconds: 60 }] }
    expect: [{ case: logged, direction: reply, command: hgetall, size: 20000000 }]
  - name: small keys, a replica's copy, a list of all keys
    given:
      key_size:
        - { node: "h:9001", database: 0, kind: strings, unit: bytes, at_least: 1048576, keys: 100 }
        - { node: "h:9001", database: 0, kind: lists, unit: items, at_least: 65536, keys: 100 }
        - { node: "h:9004", database: 0, kind: lists, unit: items, at_least: 1048576, keys: 1 }
      node: [{ node: "h:9001", role: master }, { node: "h:9004", role: replica }]
      slow_entry:
        - { node: "h:9001", kind: large-reply, command: keys, bytes: 20000000, age_seconds: 60 }
        - { node: "h:9001", kind: large-reply, command: get, bytes: 200000, age_seconds: 60 }
    expect: []
  - name: a large reply of last week
    given: { slow_entry: [{ node: "h:1", kind: large-reply, command: get, bytes: 20000000, age_seconds: 600000 }] }
    expect: []
  - name: Valkey 9.1.0 charges pushed messages to the subscriber's next command
    given:
      slow_entry:
        - { node: "h:1", kind: large-reply, command: ping, bytes: 10003507, age_seconds: 1 }
        - { node: "h:1", kind: large-reply, command: unsubscribe, bytes: 10003533, age_seconds: 1 }
    expect: []
  - name: a batch of a thousand small values
    given: { slow_entry: [{ node: "h:1", kind: large-reply, command: mget, bytes: 10010007, age_seconds: 1 }] }
    expect: []
