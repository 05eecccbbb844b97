tests:
  - name: killed
    given:
      traffic_event:
        - { kind: last_heard, node: "h2:7001", frame: 40 }
        - { kind: fail, node: "h1:7001", subject: "h2:7001", frame: 50, stream: 1, at: "2026-01-01T00:00:00Z" }
    expect: [{ subject: "h2:7001", reporter: "h1:7001", frame: 50, last_frame: 40, afterwards: gone }]
  - name: frozen and back
    given:
      traffic_event:
        - { kind: fail, node: "h1:7001", subject: "h2:7001", frame: 50, stream: 1, at: "2026-01-01T00:00:00Z" }
        - { kind: back, node: "h2:7001", frame: 70 }
        - { kind: last_heard, node: "h3:7001", frame: 90 }
    expect: [{ last_frame: null, afterwards: back }]
  - name: only suspected, another one came back
    given:
      traffic_event:
        - { kind: pfail, node: "h1:7001", subject: "h2:7001", frame: 50 }
        - { kind: fail, node: "h1:7001", frame: 50 }
        - { kind: back, node: "h3:7001", frame: 70 }
    expect: []
