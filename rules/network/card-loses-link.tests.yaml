tests:
  - name: every few seconds, as others have noticed
    given:
      network_card: [{ node: "h:1", device: eth0, link_losses: 7 }]
      host_process: [{ node: "h:1", machine: db1 }]
      host: [{ machine: db1, uptime_seconds: 900000 }]
      member: [{ id: aa, node: "h:1" }]
      log_event:
        - { node: "h:2", file: /l, kind: node-failing, subject_id: aa, recent_count: 3, age_seconds: 20, text: x }
    expect: [{ node: "h:1", times: 7 }]
  - name: the kernel has logged it, and a host that was booted a minute ago
    given:
      network_card: [{ node: "h:1", device: eth0, link_losses: 1 }, { node: "h:2", device: eth0, link_losses: 3 }]
      host_process: [{ node: "h:1", machine: db1 }, { node: "h:2", machine: db2 }]
      host: [{ machine: db1, uptime_seconds: 900000 }, { machine: db2, uptime_seconds: 60 }]
      kernel_trouble:
        - { machine: db1, kind: link-down, count: 9, age_seconds: 20, source: dmesg, text: "eth0: Link is Down" }
    expect: [{ node: "h:1", times: 9, source: dmesg }, { node: "h:2", times: 3 }]
  - name: a few in a year, with trouble long ago
    given:
      network_card: [{ node: "h:1", device: eth0, link_losses: 7 }, { node: "h:2", device: eth0, link_losses: 1 }]
      host_process: [{ node: "h:1", machine: db1 }, { node: "h:2", machine: db2 }]
      host: [{ machine: db1, uptime_seconds: 900000 }, { machine: db2, uptime_seconds: 900000 }]
      kernel_trouble: [{ machine: db1, kind: link-down, count: 9, age_seconds: 900000, source: dmesg, text: x }]
      log_event:
        - { node: "h:1", file: /l, kind: cluster-fail, recent_count: 2, age_seconds: 90000, text: x }
        - { node: "h:2", file: /l, kind: cluster-fail, recent_count: 2, age_seconds: 60, text: x }
    expect: []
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
