tests:
  - name: killed, the failover has not happened yet
    given:
      shard: [{ master: "h:9002", live_replicas: 0 }, { master: "h:9001", live_replicas: 1 }]
      member:
        - { id: aa, node: "h:9001", role: master, slot_count: 5461, fail_votes: 0, observers: 5 }
        - { id: bb, node: "h:9002", role: master, slot_count: 5461, fail_votes: 0, observers: 4 }
      node:
        - { node: "h:9000", state: unresponsive }
        - { node: "h:9001", state: refused }
        - { node: "h:9002", state: answered }
        - { node: "h:9004", state: answered }
    expect: [{ node: "h:9001", slot_count: 5461, state: refused, living: "h:9002", live_replicas: 1 }]
  - name: a former master, replaced by its replica
    given:
      member: [{ node: "h:9001", role: master, slot_count: 0, fail_votes: 5, observers: 5 }]
      node: [{ node: "h:9001", state: refused }]
    expect: [{ case: replaced, node: "h:9001" }]
  - name: the host says nothing, which is machine-unreachable
    given:
      member:
        - { node: "h:9001", role: master, slot_count: 1, fail_votes: 3, observers: 5 }
        - { node: "h:9002", role: master, slot_count: 1, fail_votes: 5, observers: 5 }
      node: [{ node: "h:9001", state: timed_out }, { node: "h:9002", state: unreachable }]
    expect: []
  - name: nothing listens at the address that it announces, but the others hear from it
    given:
      member: [{ node: "h:9001", role: master, slot_count: 1, fail_votes: 0, observers: 5, elsewhere: 1 }]
      node: [{ node: "h:9001", state: refused }]
    expect: []
  - name: unreachable only for rcdoctor
    given:
      member: [{ node: "h:9001", role: master, slot_count: 1, fail_votes: 2, observers: 4 }]
      node: [{ node: "h:9001", state: timed_out }]
    expect: []
  - name: it answers, although the others still mark it fail
    given:
      member: [{ node: "h:9001", role: master, slot_count: 1, fail_votes: 5, observers: 5 }]
      node: [{ node: "h:9001", state: busy }]
    expect: []
  - name: a replica is another finding
    given:
      member: [{ node: "h:9004", role: replica, fail_votes: 5, observers: 5 }]
      node: [{ node: "h:9004", state: refused }]
    expect: []
  - name: marked as failed in a pasted view, with its slots
    given: { reported_fault: [{ node: "h:1", kind: master-failed, slots: 0-99, slot_count: 100, text: x }] }
    expect: [{ case: reported, owns: slots }]
  - name: stated in pasted text or a log (master-failed)
    given:
      reported_fault:
        - { node: "h:1", kind: master-failed, text: x }
        - { node: "h:9", kind: other, text: x }
    expect: [{ case: reported, node: "h:1", owns: nothing }]
  - name: stated in pasted text or a log (node-suspected)
    given:
      reported_fault:
        - { node: "h:1", kind: node-suspected, text: x }
        - { node: "h:2", kind: node-unreachable, text: x }
        - { node: "h:9", kind: other, text: x }
    expect: [{ case: suspected, node: "h:1" }, { case: suspected, node: "h:2" }]
  - name: its files are missing, unlike those of another server
    given:
      member: [{ id: aa, node: "h:1", role: master, slot_count: 0, fail_votes: 5, observers: 5 }]
      node: [{ node: "h:1", state: refused }]
      absent_member: [{ id: a, reason: stopped }, { id: aa, reason: removed }]
    expect: [{ hint: removed }]
  - name: its successor has no replica, and ssh fails for other reasons or elsewhere
    given:
      member: [{ node: "h:1", role: master, slot_count: 0 }]
      node: [{ node: "h:1", state: refused }]
      shard: [{ master: "h:2", live_replicas: 1 }, { master: "h:4", live_replicas: 0 }]
      collection:
        - { node: "h:1", collector: host, detail: Permission denied }
        - { node: "h:1", collector: connect, detail: Connection refused }
        - { node: "h:2", collector: host, detail: Connection refused }
    expect: [{ successor: "h:4", hint: none }]
  - name: ssh is refused, too
    given:
      member: [{ node: "h:1", role: master, slot_count: 0 }]
      node: [{ node: "h:1", state: refused }]
      collection: [{ node: "h:1", collector: host, detail: "port 22: Connection refused" }]
    expect: [{ hint: no_ssh }]
  - name: SSH is not mentioned if another member responds on the host
    given:
      member: [{ node: "a:1", role: master, slot_count: 1 }, { node: "b:1", role: master, slot_count: 1 }]
      node:
        - { node: "a:1", host: a, state: refused }
        - { node: "a:2", host: a, state: answered }
        - { node: "b:1", host: b, state: refused }
      collection:
        - { node: "a:1", collector: host, detail: Connection refused }
        - { node: "b:1", collector: host, detail: Connection refused }
    expect: [{ node: "a:1", hint: none }, { node: "b:1", hint: no_ssh }]
  - name: a cluster check misses a node and some slots, and another check only a node
    given:
      reported_fault:
        - { node: "h:1", kind: slots-uncovered, source: a }
        - { node: "h:2", kind: node-unreachable, source: a }
        - { node: "h:3", kind: node-unreachable, source: b }
    expect: [{ case: missed_by_check, node: "h:2", reporter: "h:1" }, { case: suspected, node: "h:3" }]
