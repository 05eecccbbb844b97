tests:
  - name: it hangs every few seconds
    given:
      bus_link:
        - { observer: "h:9001", peer: "h:9004", direction: to, age_ms: 600 }
        - { observer: "h:9001", peer: "h:9004", direction: from, age_ms: 900000 }
        - { observer: "h:9002", peer: "h:9004", direction: to, age_ms: 500 }
        - { observer: "h:9002", peer: "h:9004", direction: from, age_ms: 900000 }
        - { observer: "h:9003", peer: "h:9004", direction: to, age_ms: 550 }
        - { observer: "h:9003", peer: "h:9004", direction: from, age_ms: 900000 }
      node: [{ node: "h:9004", state: answered, uptime_seconds: 900 }]
    expect: [{ node: "h:9004" }]
  - name: the peers reconnected once, within half a second, and three seconds have passed
    given:
      bus_link:
        - { observer: "h:9001", peer: "h:9006", direction: to, age_ms: 3250 }
        - { observer: "h:9001", peer: "h:9006", direction: from, age_ms: 900000 }
        - { observer: "h:9002", peer: "h:9006", direction: to, age_ms: 3220 }
        - { observer: "h:9002", peer: "h:9006", direction: from, age_ms: 900000 }
        - { observer: "h:9003", peer: "h:9006", direction: to, age_ms: 2790 }
        - { observer: "h:9003", peer: "h:9006", direction: from, age_ms: 900000 }
        - { observer: "h:9004", peer: "h:9006", direction: to, age_ms: 2780 }
        - { observer: "h:9004", peer: "h:9006", direction: from, age_ms: 900000 }
        - { observer: "h:9005", peer: "h:9006", direction: to, age_ms: 2650 }
        - { observer: "h:9005", peer: "h:9006", direction: from, age_ms: 900000 }
      node: [{ node: "h:9006", state: answered, uptime_seconds: 900 }]
    expect: []
  - name: a frozen node, which the others call again and again
    given:
      bus_link:
        - { observer: "h:9001", peer: "h:9004", direction: to, age_ms: 600 }
        - { observer: "h:9001", peer: "h:9004", direction: from, age_ms: 900000 }
        - { observer: "h:9002", peer: "h:9004", direction: to, age_ms: 500 }
        - { observer: "h:9002", peer: "h:9004", direction: from, age_ms: 900000 }
      node: [{ node: "h:9004", state: unresponsive }]
    expect: []
  - name: marked as failed five times in ten minutes
    given:
      member: [{ id: aa, node: "h:9004" }]
      log_event:
        - { node: "h:9001", file: f, kind: node-failing, subject_id: aa, recent_count: 5, age_seconds: 9, text: t }
      node: [{ node: "h:9004", state: answered, uptime_seconds: 10 }]
    expect: [{ node: "h:9004", times: 5, how: restarts }]
  - name: started a moment ago, and lost several times since
    given:
      member: [{ id: aa, node: "h:9004" }]
      log_event:
        - { node: "h:9001", file: f, kind: node-failing, subject_id: aa, recent_count: 5, age_seconds: 2, text: t }
      node: [{ node: "h:9004", state: answered, uptime_seconds: 50 }]
    expect: [{ node: "h:9004", how: stalls }]
  - name: a node that has just joined
    given:
      bus_link:
        - { observer: "h:9001", peer: "h:9004", direction: to, age_ms: 600 }
        - { observer: "h:9001", peer: "h:9004", direction: from, age_ms: 500 }
        - { observer: "h:9002", peer: "h:9004", direction: to, age_ms: 500 }
        - { observer: "h:9002", peer: "h:9004", direction: from, age_ms: 500 }
        - { observer: "h:9003", peer: "h:9004", direction: to, age_ms: 550 }
        - { observer: "h:9003", peer: "h:9004", direction: from, age_ms: 500 }
      node: [{ node: "h:9004", state: answered, uptime_seconds: 900 }]
    expect: []
  - name: it failed once
    given:
      member: [{ id: aa, node: "h:9004" }]
      log_event:
        - { node: "h:9001", file: f, kind: node-failing, subject_id: aa, recent_count: 1, age_seconds: 9, text: t }
      node: [{ node: "h:9004", state: answered, uptime_seconds: 900 }]
    expect: []
  - name: in a capture, three times
    given:
      traffic_event:
        - { kind: pfail_withdrawn, node: a, subject: "h2:7001", frame: 10, seconds: 1.0 }
        - { kind: pfail_withdrawn, node: b, subject: "h2:7001", frame: 11, seconds: 1.2 }
        - { kind: pfail_withdrawn, node: a, subject: "h2:7001", frame: 20, seconds: 4.0 }
        - { kind: pfail_withdrawn, node: a, subject: "h2:7001", frame: 30, seconds: 8.0 }
    expect: [{ case: capture, node: "h2:7001", times: 3, seconds: 7, first_frame: 10, last_frame: 30 }]
  - name: in a capture, twice, one withdrawal told by many, several nodes
    given:
      traffic_event:
        - { kind: pfail_withdrawn, node: a, subject: "h2:7001", frame: 10, seconds: 1.0 }
        - { kind: pfail_withdrawn, node: b, subject: "h2:7001", frame: 11, seconds: 1.5 }
        - { kind: pfail_withdrawn, node: c, subject: "h2:7001", frame: 12, seconds: 1.8 }
        - { kind: fail, node: a, subject: "h2:7001", frame: 30, seconds: 8.0 }
        - { kind: fail, node: a, subject: "h3:7001", frame: 30, seconds: 8.0 }
        - { kind: pfail, node: a, subject: "h2:7001", frame: 30, seconds: 9.0 }
        - { kind: pfail, node: a, subject: "h2:7001", frame: 40, seconds: 12.0 }
    expect: []
  - name: three passes of a rolling restart
    given:
      member: [{ id: aa, node: "h:4" }]
      log_event: [{ node: "h:1", kind: node-failing, subject_id: aa, recent_count: 3, age_seconds: 9 }]
      node: [{ node: "h:4", state: answered, uptime_seconds: 10 }]
      maintenance: [{ node: "h:4", recent_restarts: 3 }, { node: "h:1", recent_restarts: 0 }]
    expect: []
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
  - name: a replica was restarted three times, and has stayed up since
    given:
      log_event: [{ node: "h:2", kind: node-failing, subject_id: aa, recent_count: 3, age_seconds: 80 }]
      member: [{ id: aa, node: "h:1" }]
      node: [{ node: "h:1", state: answered, uptime_seconds: 78 }]
    expect: [{ how: restarts, severity: warning }]
