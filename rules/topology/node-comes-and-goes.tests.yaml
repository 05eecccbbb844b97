tests:
  - name: one node failed often this minute, another an hour ago
    given:
      member: [{ node: "h:4", id: aa }, { node: "h:5", id: bb }]
      node:
        - { node: "h:4", state: answered, uptime_seconds: 900 }
        - { node: "h:5", state: answered, uptime_seconds: 900 }
      log_event:
        - { kind: node-failing, recent_count: 5, subject_id: aa, age_seconds: 9 }
        - { kind: node-failing, recent_count: 5, subject_id: bb, age_seconds: 3600 }
    expect: [{ node: "h:4" }]
  - name: only one node has made its link again, and another has just joined
    given:
      node:
        - { node: "h:4", state: answered, uptime_seconds: 900 }
        - { node: "h:5", state: answered, uptime_seconds: 900 }
      bus_link:
        - { peer: "h:4", observer: "h:1", direction: to, age_ms: 600 }
        - { peer: "h:4", observer: "h:1", direction: from, age_ms: 900000 }
        - { peer: "h:4", observer: "h:2", direction: to, age_ms: 600 }
        - { peer: "h:4", observer: "h:2", direction: from, age_ms: 600 }
    expect: []
  - name: three withdrawals, each just after other gossip
    given:
      traffic_event:
        - { kind: pfail, subject: "h:4", seconds: 0.5 }
        - { kind: pfail_withdrawn, subject: "h:4", seconds: 1.0 }
        - { kind: pfail_withdrawn, subject: "h:5", seconds: 3.5 }
        - { kind: pfail_withdrawn, subject: "h:4", seconds: 4.0 }
        - { kind: pfail_withdrawn, subject: "h:4", seconds: 8.0 }
    expect: [{ node: "h:4", case: capture, times: 3 }]
  - name: three masters declare the same failure
    given:
      traffic_event:
        - { node: "h:1", kind: fail, subject: "h:4", seconds: 1.0 }
        - { node: "h:2", kind: fail, subject: "h:4", seconds: 1.1 }
        - { node: "h:3", kind: fail, subject: "h:4", seconds: 1.2 }
    expect: []
  - name: one outage whose end the others learn seconds apart, and two outages of another node
    given:
      traffic_event:
        - { node: "h:4", kind: back, seconds: 1.0 }
        - { node: "h:4", kind: back, seconds: 1.1 }
        - { node: "h:1", kind: pfail_withdrawn, subject: "h:4", seconds: 2.0 }
        - { node: "h:2", kind: pfail_withdrawn, subject: "h:4", seconds: 5.0 }
        - { node: "h:3", kind: pfail_withdrawn, subject: "h:4", seconds: 8.0 }
        - { node: "h:1", kind: pfail_withdrawn, subject: "h:4", seconds: 9.0 }
        - { node: "h:5", kind: back, seconds: 1.0 }
        - { node: "h:5", kind: back, seconds: 9.0 }
        - { node: "h:6", kind: vote, seconds: 1.0 }
        - { node: "h:6", kind: vote, seconds: 5.0 }
        - { node: "h:6", kind: vote, seconds: 9.0 }
    expect: [{ node: "h:5", times: 2 }]
