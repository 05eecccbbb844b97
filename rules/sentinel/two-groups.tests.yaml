tests:
  - name: Sentinels of one group have not agreed yet
    given:
      sentinel_master: [{ node: "a:26379", name: main, master: "h:1" }, { node: "b:26379", name: main, master: "h:3" }]
      sentinel_replica: [{ node: "a:26379", name: main, replica: "h:3" }]
      sentinel_peer: [{ node: "a:26379", name: main, peer: "b:26379" }]
    expect: []
  - name: the same Sentinels watch the former replica for another project
    given:
      sentinel_master:
        - { node: "a:26379", name: main, master: "h:1" }
        - { node: "a:26379", name: copy, master: "h:3" }
        - { node: "b:26379", name: copy, master: "h:3" }
      sentinel_replica: [{ node: "a:26379", name: main, replica: "h:3" }]
    expect:
      - { server: "h:3", name: copy, old_name: main, old_master: "h:1", old_nodes: "a:26379", nodes: "a:26379 b:26379" }
  - name: two groups with servers of their own
    given:
      sentinel_master:
        - { node: "a:26379", name: main, master: "h:1" }
        - { node: "b:26379", name: sessions, master: "h:3" }
      sentinel_replica: [{ node: "a:26379", name: main, replica: "h:2" }]
    expect: []
  - name: given to another master, and not forgotten
    given:
      sentinel_master: [{ node: "s:1", name: cache, master: "h:1" }, { node: "s:1", name: sessions, master: "h:5" }]
      sentinel_replica:
        - { node: "s:1", name: cache, replica: "h:4" }
        - { node: "s:1", name: cache, replica: "h:3" }
        - { node: "s:1", name: sessions, replica: "h:4" }
        - { node: "s:1", name: sessions, replica: "h:6" }
    expect: [{ case: replica, replica: "h:4", first_name: cache, second_name: sessions }]
  - name: one master with two names
    given:
      sentinel_master: [{ node: "s:1", name: a, master: "h:1" }, { node: "s:1", name: b, master: "h:1" }]
      sentinel_replica: [{ node: "s:1", name: a, replica: "h:4" }, { node: "s:1", name: b, replica: "h:4" }]
    expect: []
  - name: the Sentinels of the two groups know others, but not each other under the old name
    given:
      sentinel_master:
        - { node: "a:1", name: cart, master: "g:1" }
        - { node: "a:1", name: main, master: "h:1" }
        - { node: "b:1", name: sessions, master: "h:3" }
      sentinel_replica: [{ node: "a:1", name: main, replica: "h:3" }]
      sentinel_peer:
        - { node: "a:1", name: main, peer: "c:1" }
        - { node: "a:1", name: cart, peer: "b:1" }
        - { node: "d:1", name: main, peer: "b:1" }
    expect: [{ server: "h:3", old_master: "h:1" }]
  - name: a replica announces the address of its master, which is watched under two names
    given:
      sentinel_master: [{ node: "a:1", name: main, master: "h:1" }, { node: "a:1", name: alias, master: "h:1" }]
      sentinel_replica: [{ node: "a:1", name: main, replica: "h:1" }]
    expect: []
  - name: a log that repeats +fix-slave-config
    given: { reported_fault: [{ node: a, kind: replica-reconfigured, peer: r }, { node: b, kind: exits }] }
    expect: [{ server: r }]
  - name: the peers of a Sentinel are unknown if its reply timed out
    given:
      sentinel_master:
        - { node: "a:1", name: main, master: "h:1" }
        - { node: "b:1", name: main, master: "h:3" }
        - { node: "c:1", name: main, master: "h:1" }
      sentinel_replica: [{ node: "a:1", name: main, replica: "h:3" }, { node: "c:1", name: main, replica: "h:3" }]
      collection: [{ node: "a:1", status: timed_out }, { node: "c:1", status: ok }]
    expect: [{ old_nodes: "c:1" }]
  - name: the old Sentinels can't authenticate to the former replica, so its data is intact
    given:
      sentinel_master:
        - { node: "a:26379", name: main, master: "h:1" }
        - { node: "a:26379", name: copy, master: "h:3", down: 0, role_reported: master }
      sentinel_replica: [{ node: "a:26379", name: main, replica: "h:3", down: 1 }]
    expect: [{ server: "h:3", case: not_yet }]
