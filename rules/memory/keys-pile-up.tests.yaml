tests:
  - name: sessions lose their TTL
    given: { key_group: [{ node: "h:1", percent: 90, keys: 1800, expiring: 170 }] }
    expect: [{ case: ttl_missing }]
  - name: data that is meant to last
    given: { key_group: [{ node: "h:1", percent: 90, keys: 1800, expiring: 0 }] }
    expect: []
  - name: left over from a benchmark
    given: { key_group: [{ node: "h:1", percent: 90, keys: 1800, expiring: 0, writer: redis-benchmark }] }
    expect: [{ case: benchmark }]
  - name: finished jobs fill one master; on the others they are a minority, few, or the limit is lower
    given:
      key_group:
        - { node: "h:1", percent: 90, keys: 1800, expiring: 0, writer: BullMQ }
        - { node: "h:2", percent: 30, keys: 600, expiring: 0, writer: BullMQ }
        - { node: "h:3", percent: 90, keys: 20, expiring: 0, writer: BullMQ }
        - { node: "h:4", percent: 90, keys: 1800, expiring: 0, writer: BullMQ }
      config_drift: [{ node: "h:1", name: timeout }, { node: "h:4", name: maxmemory }]
    expect: [{ node: "h:1", case: null }]
