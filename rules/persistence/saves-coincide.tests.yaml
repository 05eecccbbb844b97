tests:
  - name: two large ones in the same second
    given:
      placement: [{ node: "h:9001", machine: h }, { node: "h:9002", machine: h }]
      persistence:
        - { node: "h:9001", saving: 0, saved_at: 1000, save_seconds: 20 }
        - { node: "h:9002", saving: 0, saved_at: 1001, save_seconds: 20 }
      memory:
        - { node: "h:9001", used_bytes: 3000000000, host_bytes: 16000000000 }
        - { node: "h:9002", used_bytes: 3000000000, host_bytes: 16000000000 }
    expect: [{ machine: h, nodes: 2 }]
  - name: two that run now
    given:
      placement: [{ node: "h:9001", machine: h }, { node: "h:9002", machine: h }]
      persistence:
        - { node: "h:9001", saving: 1, saved_at: 1000, save_seconds: 20 }
        - { node: "h:9002", aof_rewriting: 1, saved_at: 9000, save_seconds: -1 }
      memory:
        - { node: "h:9001", used_bytes: 3000000000, host_bytes: 16000000000 }
        - { node: "h:9002", used_bytes: 3000000000, host_bytes: 16000000000 }
    expect: [{ machine: h, nodes: 2 }]
  - name: small ones, other hosts, other times, or no save yet
    given:
      placement:
        - { node: "h:9001", machine: h }
        - { node: "h:9002", machine: h }
        - { node: "i:9001", machine: i }
        - { node: "i:9002", machine: i }
        - { node: "k:9001", machine: k }
        - { node: "k:9002", machine: k }
      persistence:
        - { node: "h:9001", saving: 0, saved_at: 1000, save_seconds: 0 }
        - { node: "h:9002", saving: 0, saved_at: 1000, save_seconds: 0 }
        - { node: "i:9001", saving: 0, saved_at: 1000, save_seconds: 20 }
        - { node: "i:9002", saving: 0, saved_at: 2000, save_seconds: 20 }
        - { node: "k:9001", saving: 0, saved_at: 1000, save_seconds: -1 }
        - { node: "k:9002", saving: 0, saved_at: 1000, save_seconds: -1 }
      memory:
        - { node: "h:9001", used_bytes: 3000000, host_bytes: 16000000000 }
        - { node: "h:9002", used_bytes: 3000000, host_bytes: 16000000000 }
        - { node: "i:9001", used_bytes: 3000000000, host_bytes: 16000000000 }
        - { node: "i:9002", used_bytes: 3000000000, host_bytes: 16000000000 }
        - { node: "k:9001", used_bytes: 3000000000, host_bytes: 16000000000 }
        - { node: "k:9002", used_bytes: 3000000000, host_bytes: 16000000000 }
    expect: []
  - name: one large node saves alone
    given:
      placement: [{ node: "h:1", machine: h }]
      persistence: [{ node: "h:1", saving: 1 }]
      memory: [{ node: "h:1", used_bytes: 9000000000, host_bytes: 16000000000 }]
    expect: []
