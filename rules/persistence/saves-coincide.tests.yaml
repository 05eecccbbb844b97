tests:
  - name: one large node saves alone
    given:
      placement: [{ node: "h:1", machine: h }]
      persistence: [{ node: "h:1", saving: 1 }]
      memory: [{ node: "h:1", used_bytes: 9000000000, host_bytes: 16000000000 }]
    expect: []
