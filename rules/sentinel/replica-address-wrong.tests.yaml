tests:
  - name: the configuration file of the master was copied, with its replica-announce-ip
    given:
      node: [{ node: "h:1", state: refused }]
      sentinel_master: [{ node: "s:1", name: main, master: "h:1", down: 1 }]
      sentinel_replica: [{ node: "s:1", name: main, replica: "h:1", down: 1, heard: 1 }]
    expect: [{ address: "h:1", master: "h:1", how: of_master, nodes: "s:1" }]
  - name: the Sentinels reach it
    given:
      node: [{ node: "g:2", state: timed_out }]
      attached_replica: [{ node: "h:1", replica: "g:2", state: online }]
      sentinel_master: [{ node: "s:1", name: main, master: "h:1" }]
      sentinel_replica: [{ node: "s:1", name: main, replica: "g:2", down: 0 }]
    expect: []
  - name: it is down, and no longer connected to the master
    given:
      node: [{ node: "g:2", state: refused }]
      sentinel_master: [{ node: "s:1", name: main, master: "h:1" }]
      sentinel_replica: [{ node: "s:1", name: main, replica: "g:2", down: 1, heard: 1 }]
    expect: []
  - name: the old master, which died before the failover
    given:
      node: [{ node: "h:1", state: refused }]
      sentinel_master: [{ node: "s:1", name: main, master: "h:2", config_epoch: 1 }]
      sentinel_replica: [{ node: "s:1", name: main, replica: "h:1", down: 1, heard: 0 }]
    expect: []
  - name: no Sentinel has ever heard it, and the master is dead
    given:
      node: [{ node: "g:2", state: refused }]
      sentinel_master:
        - { node: "s:1", name: main, master: "h:1", down: 1 }
        - { node: "s:2", name: main, master: "h:1", down: 1 }
      sentinel_replica:
        - { node: "s:1", name: main, replica: "g:2", down: 1, heard: 0 }
        - { node: "s:2", name: main, replica: "g:2", down: 1, heard: 0 }
    expect: [{ address: "g:2", master: "h:1", sentinels: 2, fed_by: null, reset_on: null }]
  - name: of several replicas only the one is named, with its own master
    given:
      node: [{ node: "g:2", state: timed_out }, { node: "h:3", state: answered }, { node: "g:4", state: timed_out }]
      attached_replica:
        - { node: "h:1", replica: "g:2", state: online }
        - { node: "h:1", replica: "h:3", state: online }
        - { node: "h:1", replica: "g:4", state: send_bulk }
        - { node: "a:1", replica: "g:2", state: online }
      sentinel_master:
        - { node: "s:1", name: main, master: "h:1" }
        - { node: "s:1", name: cache, master: "a:1" }
        - { node: "s:2", name: main, master: "a:1" }
      sentinel_replica:
        - { node: "s:1", name: main, replica: "g:2", down: 1 }
        - { node: "s:1", name: main, replica: "h:3", down: 1 }
        - { node: "s:1", name: main, replica: "g:4", down: 1 }
    expect: [{ address: "g:2", master: "h:1", name: main, sentinels: 1 }]
  - name: the master of another group feeds a server of that address
    given:
      node: [{ node: "g:2", state: timed_out }]
      attached_replica: [{ node: "a:1", replica: "g:2", state: online }]
      sentinel_master: [{ node: "s:1", name: main, master: "h:1" }, { node: "s:2", name: main, master: "a:1" }]
      sentinel_replica: [{ node: "s:1", name: main, replica: "g:2", down: 1 }]
    expect: []
  - name: in a compose file
    given:
      container:
        - { node: a, deployment: d, closed_address: "a:2" }
        - { node: b, deployment: d }
        - { node: c, deployment: e, closed_address: "c:2" }
      sentinel_monitor: [{ deployment: d, master: m }]
    expect: [{ case: in_files, address: "a:2" }]
  - name: it announces a name that does not resolve
    given:
      sentinel_master: [{ node: s, name: m, master: "h:1", down: 0 }]
      sentinel_replica: [{ node: s, name: m, replica: "gone:2", down: 1, heard: 0 }]
      node: [{ node: "gone:2", state: unresolvable }]
      attached_replica: [{ node: "h:1", replica: "gone:2", state: online, lag_seconds: 0 }]
    expect: [{ address: "gone:2", how: unresolvable }]
  - name: a replica has been down since before the Sentinels restarted
    given:
      sentinel_master: [{ node: s, name: m, master: "h:1", down: 0 }]
      sentinel_replica: [{ node: s, name: m, replica: "h:2", down: 1, heard: 0 }]
      node: [{ node: "h:2", state: refused }]
    expect: []
  - name: replicas behind NAT have one address, which matters only under Sentinel
    given:
      sentinel_master: [{ node: s, name: m, master: "h:1" }]
      attached_replica:
        - { node: "h:1", replica: "nat:2", host: nat, port: 2, state: online }
        - { node: "h:1", replica: "nat:2", host: nat, port: 2, state: online }
        - { node: "g:1", replica: "nat:2", host: nat, port: 2, state: online }
        - { node: "g:1", replica: "nat:2", host: nat, port: 2, state: online }
    expect: [{ case: shared, master: "h:1", count: 2 }]
  - name: pasted INFO lists two replicas under one address
    given:
      node: [{ node: "m:1", origin: pasted }, { node: "live:1", origin: observed }, { node: "other:1", origin: pasted }]
      attached_replica:
        - { node: "m:1", host: 10.0.0.9, port: 6379, state: online }
        - { node: "m:1", host: 10.0.0.9, port: 6379, state: online }
        - { node: "live:1", host: 10.0.0.8, port: 6379, state: online }
        - { node: "live:1", host: 10.0.0.8, port: 6379, state: online }
        - { node: "other:1", host: 10.0.0.7, port: 6379, state: online }
        - { node: "other:1", host: 10.0.0.7, port: 6379, state: online, lag_seconds: 20 }
        - { node: "other:1", host: 10.0.x.x, port: 6379, state: online }
        - { node: "other:1", host: 10.0.x.x, port: 6379, state: online }
    expect: [{ master: "m:1", address: "10.0.0.9:6379" }]
