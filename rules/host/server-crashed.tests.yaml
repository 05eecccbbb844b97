tests:
  - name: an assertion that is known
    given:
      node: [{ node: "h:1", state: answered }]
      log_event:
        - { node: "h:1", file: /l, kind: crash, count: 2, age_seconds: 60, text: "BUG REPORT" }
        - { node: "h:1", file: /l, kind: assertion, count: 2, age_seconds: 60,
            text: "==> cluster_slot_stats.c:1 'server.cluster->slot_stats[c->slot].network_bytes_out >= x' is not true"
              }
        - { node: "h:1", file: /l, kind: signal, count: 2, age_seconds: 60, text: "crashed by signal: 11" }
    expect: [{ node: "h:1", times: 2, case: slot_stats }]
  - name: replicas crashed on full disks, and only the first disk is repaired
    given:
      node: [{ node: "h:1", state: answered }, { node: "h:2", state: answered }, { node: "h:3", state: answered }]
      log_event:
        - { node: "h:1", kind: crash, count: 1, age_seconds: 60 }
        - { node: "h:1", kind: assertion, age_seconds: 60, text: Replica was unable to write command to disk. }
        - { node: "h:2", kind: crash, count: 1, age_seconds: 60 }
        - { node: "h:2", kind: assertion, age_seconds: 60, text: Replica was unable to write command to disk. }
        - { node: "h:3", kind: crash, count: 1, age_seconds: 60 }
        - { node: "h:3", kind: assertion, age_seconds: 60, text: Replica was unable to write command to disk. }
      persistence:
        - { node: "h:1", save_status: ok, aof_write_status: ok }
        - { node: "h:2", save_status: ok, aof_write_status: ok }
        - { node: "h:3", save_status: err, aof_write_status: ok }
      disk:
        - { node: "h:1", total_bytes: 100, free_bytes: 50 }
        - { node: "h:2", total_bytes: 100, free_bytes: 1 }
        - { node: "h:3", total_bytes: 100, free_bytes: 50 }
    expect: [{ node: "h:1", severity: warning }, { node: "h:2", severity: null }, { node: "h:3", severity: null }]
  - name: another node's assertion is not quoted
    given:
      node: [{ node: "h:1", state: answered }]
      log_event:
        - { node: "h:1", file: /l, kind: crash, count: 1, age_seconds: 60, text: "BUG REPORT" }
        - { node: "h:2", file: /m, kind: assertion, count: 1, age_seconds: 60, text: "==> a.c:1 'x' is not true" }
        - { node: "h:2", file: /m, kind: signal, count: 1, age_seconds: 60, text: "crashed by signal: 11" }
    expect: [{ node: "h:1", text: "BUG REPORT" }]
  - name: it is down after a crash in a known place
    given:
      node: [{ node: "h:1", state: refused }]
      log_event:
        - { node: "h:1", file: /log, kind: crash, count: 1, age_seconds: 9, since_start: 1 }
        - { node: "h:1", file: /log, kind: crash-site, text: fatal signal in ACLLoadFromFile, age_seconds: 9 }
    expect: [{ state: refused, case: acl_load }]
  - name: an old crash, and a node that was started after its crash and is down for another reason
    given:
      node: [{ node: "h:1", state: answered }, { node: "h:2", state: refused }]
      log_event:
        - { node: "h:1", kind: crash, count: 1, age_seconds: 600000, since_start: 0 }
        - { node: "h:2", kind: crash, count: 1, age_seconds: 60, since_start: 0 }
    expect: []
  - name: stated in pasted text or a log (crash)
    given:
      reported_fault:
        - { node: "h:1", kind: crash, text: x }
        - { node: "h:9", kind: other, text: x }
    expect: [{ case: reported, node: "h:1" }]
  - name: a replica's full disk, a refused allocation, and a module that writes during a failover
    given:
      node: [{ node: "h:1", state: answered }, { node: "h:2", state: answered }, { node: "h:3", state: answered }]
      log_event:
        - { node: "h:1", kind: crash, age_seconds: 9 }
        - { node: "h:1", kind: assertion, text: "Guru Meditation: Replica was unable to write command to disk." }
        - { node: "h:2", kind: crash, age_seconds: 9 }
        - { node: "h:2", kind: assertion, text: "Guru Meditation: Redis aborting for OUT OF MEMORY." }
        - { node: "h:3", kind: crash, age_seconds: 9 }
        - { node: "h:3", kind: assertion, text: "'!(isPausedActions(PAUSE_ACTION_REPLICA))' is not true" }
    expect: [{ case: replica_disk }, { case: out_of_memory }, { case: module_write }]
  - name: the assertion in the log belongs to an earlier crash
    given:
      node: [{ node: "h:1", state: answered }]
      log_event:
        - { node: "h:1", kind: assertion, age_seconds: 9000, text: "==> a.c:1 'x' is not true" }
        - { node: "h:1", kind: crash, age_seconds: 60 }
        - { node: "h:1", kind: signal, age_seconds: 60, text: "crashed by signal: 11" }
    expect: [{ text: "crashed by signal: 11" }]
  - name: logs without a start, of a crashed server and of one that was shut down later; a third crashed an hour ago
    given:
      node: [{ node: a, state: refused }, { node: b, state: refused }, { node: c, state: answered }]
      log_event:
        - { node: a, kind: crash, last_at: "2027-01-04T11:10:20" }
        - { node: b, kind: crash, last_at: "2027-01-04T11:10:20" }
        - { node: b, kind: stopped, last_at: "2027-01-04T11:10:30" }
        - { node: c, kind: crash, age_seconds: 3600, since_start: 0 }
    expect: [{ node: a, case: null }, { node: c, case: earlier }]
