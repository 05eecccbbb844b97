tests:
  - name: planned
    given:
      traffic_event:
        - { kind: manual_failover, node: "h4:7001", epoch: 7, frame: 10 }
        - { kind: vote, node: "h1:7001", epoch: 7, frame: 11 }
        - { kind: vote, node: "h1:7001", epoch: 6, frame: 3 }
        - { kind: promoted, node: "h4:7001", epoch: 7, frame: 12, at: "2026-01-01T00:00:00Z" }
    expect: [{ node: "h4:7001", epoch: 7, reason: manual, votes: 1 }]
  - name: after a failure
    given:
      traffic_event:
        - { kind: election, node: "h4:7001", epoch: 7, frame: 10 }
        - { kind: manual_failover, node: "h5:7001", epoch: 7, frame: 10 }
        - { kind: manual_failover, node: "h4:7001", epoch: 9, frame: 90 }
        - { kind: promoted, node: "h4:7001", epoch: 7, frame: 12, at: "2026-01-01T00:00:00Z" }
    expect: [{ reason: automatic }]
  - name: a node that joins, and one that steps down
    given:
      traffic_event:
        - { kind: promoted, node: "h4:7001", epoch: 0, frame: 12 }
        - { kind: demoted, node: "h5:7001", epoch: 7, frame: 12 }
    expect: []
  - name: no election precedes it
    given:
      traffic_event: [{ node: "h:4", kind: promoted, epoch: 7, frame: 12 }, { node: "h:1", kind: fail, frame: 90 }]
    expect: [{ reason: unknown, votes: null }]
  - name: Valkey 9.1 with a failed master, where only the command proves a manual failover
    given:
      traffic_event:
        - { kind: manual_failover, node: "b:1", epoch: 5, frame: 1 }
        - { kind: fail, subject: "m:1", frame: 5 }
        - { kind: promoted, node: "a:1", epoch: 7, frame: 12, seconds: 20 }
        - { kind: promoted, node: "b:1", epoch: 8, frame: 13, seconds: 20 }
      traffic_action:
        - { command: CLUSTER FAILOVER, name: force, node: "a:1", seconds: 19 }
        - { command: CLUSTER FAILOVER, name: force, node: "b:1", seconds: 2 }
        - { command: CLUSTER FAILOVER, name: force, node: "b:1", seconds: 19, refusal: ERR }
        - { command: CLUSTER FAILOVER, node: "b:1", seconds: 19 }
        - { command: SHUTDOWN, name: force, node: "b:1", seconds: 19 }
    expect: [{ node: "a:1", reason: manual }, { node: "b:1", reason: automatic }]
  - name: only an accepted, recent command to the same node proves a takeover
    given:
      traffic_event:
        - { kind: promoted, node: "a:1", epoch: 7, frame: 12, seconds: 20 }
        - { kind: promoted, node: "b:1", epoch: 8, frame: 13, seconds: 20 }
      traffic_action:
        - { command: CLUSTER FAILOVER, name: takeover, node: "a:1", seconds: 19 }
        - { command: CLUSTER FAILOVER, name: takeover, node: "b:1", seconds: 2 }
        - { command: CLUSTER FAILOVER, name: takeover, node: "b:1", seconds: 19, refusal: ERR }
    expect: [{ node: "a:1", reason: takeover }, { node: "b:1", reason: unknown }]
