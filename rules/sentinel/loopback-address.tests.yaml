tests:
  - name: a replica on another host
    given:
      node: [{ node: "127.0.0.1:1", host: 127.0.0.1 }, { node: "10.0.0.2:1", host: 10.0.0.2, state: answered }]
      sentinel_master: [{ node: "10.0.0.1:26379", name: main, host: 127.0.0.1, port: 1, master: "127.0.0.1:1" }]
    expect:
      - { node: "10.0.0.1:26379", name: main, host: 127.0.0.1, port: 1, master: "127.0.0.1:1", other: "10.0.0.2:1",
          quorum: 2 }
  - name: a replica announces an address where nobody answers
    given:
      node:
        - { node: "127.0.0.1:1", host: 127.0.0.1, state: refused }
        - { node: "172.17.0.2:1", host: 172.17.0.2, state: timed_out }
      sentinel_master: [{ node: "127.0.0.1:26379", name: main, host: 127.0.0.1, port: 1, master: "127.0.0.1:1" }]
    expect: []
  - name: the real address
    given:
      node: [{ node: "10.0.0.2:1", host: 10.0.0.2, state: answered }]
      sentinel_master: [{ node: "10.0.0.1:26379", name: main, host: 10.0.0.2, port: 1, master: "10.0.0.2:1" }]
    expect: []
  - name: all on one host, by either name of it
    given:
      node: [{ node: "localhost:1", host: localhost, state: answered }]
      sentinel_master: [{ node: "localhost:26379", name: main, host: 127.0.0.1, port: 1, master: "127.0.0.1:1" }]
    expect: []
  - name: in a container, and outside
    given: { sentinel_monitor: [{ node: "s:1", looks_at_itself: 1 }, { node: "s:2", looks_at_itself: 0 }] }
    expect: [{ case: in_container, node: "s:1" }]
  - name: files with a Sentinel in the master's container, and one in another container
    given:
      node: [{ node: "all:1", host: all, state: answered, origin: predicted }]
      sentinel_master: [{ node: "all:2", name: main, host: 127.0.0.1 }, { node: "own:2", name: main, host: 127.0.0.1 }]
    expect: [{ node: "own:2" }]
  - name: running servers on one host that has a network address
    given:
      node: [{ node: "h:1", host: h, state: answered, origin: observed }]
      sentinel_master: [{ node: "h:2", name: main, host: 127.0.0.1 }]
    expect: [{ node: "h:2" }]
