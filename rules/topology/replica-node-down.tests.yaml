tests:
  - name: the process was killed
    given:
      member:
        - { id: dd, node: "h:9004", role: replica, master: "h:9001", fail_votes: 0, observers: 5 }
        - { id: aa, node: "h:9001", role: master, fail_votes: 0, observers: 4 }
      node:
        - { node: "h:9000", state: refused }
        - { node: "h:9001", state: answered }
        - { node: "h:9002", state: answered }
        - { node: "h:9004", state: refused }
    expect: [{ node: "h:9004", id: dd, master: "h:9001", state: refused, living: "h:9001" }]
  - name: the host says nothing, which is machine-unreachable
    given:
      member:
        - { node: "h:9004", role: replica, fail_votes: 3, observers: 5 }
        - { node: "h:9005", role: replica, fail_votes: 5, observers: 5 }
      node: [{ node: "h:9004", state: timed_out }, { node: "h:9005", state: unreachable }]
    expect: []
  - name: nothing listens at the address that it announces, but the others hear from it
    given:
      member: [{ node: "h:9004", role: replica, fail_votes: 0, observers: 5, elsewhere: 1 }]
      node: [{ node: "h:9004", state: refused }]
    expect: []
  - name: unreachable only for rcdoctor
    given:
      member: [{ node: "h:9004", role: replica, fail_votes: 2, observers: 4 }]
      node: [{ node: "h:9004", state: timed_out }]
    expect: []
  - name: it answers, although the others still mark it fail
    given:
      member: [{ node: "h:9004", role: replica, fail_votes: 5, observers: 5 }]
      node: [{ node: "h:9004", state: loading }]
    expect: []
  - name: a master is another finding
    given:
      member: [{ node: "h:9001", role: master, fail_votes: 5, observers: 5 }]
      node: [{ node: "h:9001", state: refused }]
    expect: []
  - name: without a cluster, a Sentinel remembers it
    given:
      node: [{ node: "h:2", state: refused, cluster_enabled: 0 }]
      member: [{ id: "h:2", node: "h:2", role: replica, master: "h:1", observers: 3, fail_votes: 3 }]
      sentinel_master: [{ node: "h:26379", name: main, master: "h:1", down: 0 }]
      sentinel_replica: [{ node: "h:26379", name: main, replica: "h:2" }]
    expect:
      - { case: replication, node: "h:2", master: "h:1", state: refused, fail_votes: 3, observers: 3, name: main,
          sentinel: "h:26379" }
  - name: without a cluster, silent for most
    given:
      node: [{ node: "h:2", state: timed_out, cluster_enabled: 0 }]
      member: [{ id: "h:2", node: "h:2", role: replica, master: "h:1", observers: 3, fail_votes: 2 }]
    expect: [{ case: replication, node: "h:2", state: timed_out }]
  - name: without a cluster, its master hears from it
    given:
      node: [{ node: "h:2", state: refused, cluster_enabled: 0 }, { node: "h:3", state: timed_out }]
      member:
        - { id: "h:2", node: "h:2", role: replica, master: "h:1", observers: 1, fail_votes: 0, elsewhere: 1 }
        - { id: "h:3", node: "h:3", role: replica, master: "h:1", observers: 2, fail_votes: 1 }
    expect: []
  - name: without a cluster, the master is down, and it runs
    given:
      node: [{ node: "h:1", state: refused, cluster_enabled: 0 }, { node: "h:2", state: answered }]
      member:
        - { id: "h:1", node: "h:1", role: master, observers: 1, fail_votes: 1 }
        - { id: bb, node: "h:2", role: replica, master: "h:1", observers: 1, fail_votes: 0 }
    expect: []
  - name: without a cluster, the Sentinels know another one by another name
    given:
      node: [{ node: "h:2", state: refused, cluster_enabled: 0 }]
      member: [{ id: "h:2", node: "h:2", role: replica, master: "h:1", observers: 1, fail_votes: 1 }]
      sentinel_replica: [{ node: "h:26379", name: cache, replica: "a:2" }]
    expect: [{ case: replication, node: "h:2", name: null }]
  - name: stated in pasted text or a log (replica-failed)
    given:
      reported_fault:
        - { node: "h:1", kind: replica-failed, text: x }
        - { node: "h:9", kind: other, text: x }
    expect: [{ case: reported, node: "h:1" }]
  - name: its files are missing, unlike those of another server
    given:
      member: [{ id: aa, node: "h:1", role: replica, slot_count: 0, fail_votes: 5, observers: 5 }]
      node: [{ node: "h:1", state: refused }]
      absent_member: [{ id: a, reason: stopped }, { id: aa, reason: removed }]
    expect: [{ hint: removed }]
  - name: only the files of another server are missing
    given:
      member: [{ id: aa, node: "h:1", role: replica, fail_votes: 5, observers: 5 }]
      node: [{ node: "h:1", state: refused }]
      absent_member: [{ id: bb, reason: removed }]
    expect: [{ hint: none }]
  - name: the Sentinel to reset lists this replica and reaches its master
    given:
      node: [{ node: "h:2", state: refused, cluster_enabled: 0 }]
      member: [{ node: "h:2", role: replica }]
      sentinel_replica:
        - { node: "s:2", name: main, replica: "h:2" }
        - { node: "s:3", name: main, replica: "h:2" }
        - { node: "s:1", name: main, replica: "h:3" }
      sentinel_master:
        - { node: "s:1", name: main, down: 0 }
        - { node: "s:2", name: main, down: 1 }
        - { node: "s:3", name: main, down: 0 }
        - { node: "s:3", name: cache, down: 0 }
    expect: [{ case: replication, sentinel: "s:3", name: main }]
