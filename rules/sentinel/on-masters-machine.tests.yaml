tests:
  - name: all three on the master's host, a replica elsewhere
    given:
      node:
        - { node: "a:1", host: a }
        - { node: "b:1", host: b }
        - { node: "a:26379", host: a }
        - { node: "a:26380", host: a }
        - { node: "a:26381", host: a }
      sentinel_master:
        - { node: "a:26379", name: main, master: "a:1", sentinels: 3, down: 0 }
        - { node: "a:26380", name: main, master: "a:1", sentinels: 3 }
        - { node: "a:26381", name: main, master: "a:1", sentinels: 3 }
    expect: [{ name: main, master: "a:1", sentinels: 3, here: 3, machine: a, node: "a:26379", master_down: 0 }]
  - name: one on each host
    given:
      node:
        - { node: "a:1", host: a }
        - { node: "a:26379", host: a }
        - { node: "b:26379", host: b }
        - { node: "c:26379", host: c }
      sentinel_master:
        - { node: "a:26379", name: main, master: "a:1", sentinels: 3 }
        - { node: "b:26379", name: main, master: "a:1", sentinels: 3 }
        - { node: "c:26379", name: main, master: "a:1", sentinels: 3 }
    expect: []
  - name: three on one host for practice
    given:
      node:
        - { node: "a:1", host: a }
        - { node: "a:26379", host: a }
        - { node: "a:26380", host: a }
        - { node: "a:26381", host: a }
      sentinel_master:
        - { node: "a:26379", name: main, master: "a:1", sentinels: 3 }
        - { node: "a:26380", name: main, master: "a:1", sentinels: 3 }
        - { node: "a:26381", name: main, master: "a:1", sentinels: 3 }
    expect: []
  - name: two Sentinels are too few wherever they run
    given:
      node: [{ node: "a:1", host: a }, { node: "b:1", host: b }, { node: "a:26379", host: a }]
      sentinel_master: [{ node: "a:26379", name: main, master: "a:1", sentinels: 2 }]
    expect: []
  - name: hosts that were examined go by their names
    given:
      node:
        - { node: "a:1", host: a }
        - { node: "b:1", host: b }
        - { node: "x:26379", host: x }
        - { node: "y:26379", host: "y" }
        - { node: "z:26379", host: z }
      host_process:
        - { node: "a:1", machine: db1 }
        - { node: "x:26379", machine: db1 }
        - { node: "y:26379", machine: db1 }
        - { node: "z:26379", machine: db3 }
      sentinel_master:
        - { node: "x:26379", name: main, master: "a:1", sentinels: 3 }
        - { node: "y:26379", name: main, master: "a:1", sentinels: 3 }
        - { node: "z:26379", name: main, master: "a:1", sentinels: 3 }
    expect: [{ name: main, here: 2, machine: db1 }]
  - name: a replica that is down goes by its address only
    given:
      node:
        - { node: "a:1", host: a, state: answered }
        - { node: "a:2", host: a, state: refused }
        - { node: "a:26379", host: a, state: answered }
        - { node: "a:26380", host: a, state: answered }
        - { node: "a:26381", host: a, state: answered }
      host_process:
        - { node: "a:1", machine: db1 }
        - { node: "a:26379", machine: db1 }
        - { node: "a:26380", machine: db1 }
        - { node: "a:26381", machine: db1 }
      sentinel_master: [{ node: "a:26379", name: main, master: "a:1", sentinels: 3 }]
    expect: []
