tests:
  - name: one master loads its dataset, one reports CLUSTERDOWN, and one works
    given:
      run: [{ kind: live, started: "2026-01-01T00:00:00Z", targets: "", tool_version: "", timeout_ms: 0 }]
      client_impact:
        - { master: "h:1", reason: loading, lacks_failover: 0 }
        - { master: "h:2", reason: cluster_down, lacks_failover: 0 }
        - { master: "h:3", lacks_failover: 0 }
    expect: [{ master: "h:1", reason: loading }]
  - name: pasted text may be incomplete
    given:
      run: [{ kind: pasted, started: "2026-01-01T00:00:00Z", targets: "", tool_version: "", timeout_ms: 0 }]
      client_impact: [{ slots: "0-99", reason: unassigned }]
    expect: []
