tests:
  - name: old link losses, and recent trouble that is rare, of another kind or about another node
    given:
      network_card: [{ node: "h:1", device: eth0, link_losses: 7 }]
      host_process: [{ node: "h:1", machine: db1 }]
      host: [{ machine: db1, uptime_seconds: 900000 }]
      member: [{ id: aa, node: "h:1" }]
      log_event:
        - { node: "h:1", kind: accept-failed, recent_count: 9, age_seconds: 20 }
        - { node: "h:1", kind: master-link-lost, recent_count: 1, age_seconds: 20 }
        - { node: "h:2", kind: node-failing, subject_id: cc, recent_count: 3, age_seconds: 20 }
        - { node: "h:2", kind: node-failing, subject_id: aa, recent_count: 1, age_seconds: 20 }
        - { node: "h:3", kind: node-failing, subject_id: aa, recent_count: 3, age_seconds: 9000 }
    expect: []
