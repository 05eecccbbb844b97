tests:
  - name: the kernel has logged a recent loss, and a host that was booted a minute ago
    given:
      network_card: [{ node: "h:1", device: eth0, link_losses: 9 }, { node: "h:2", device: eth0, link_losses: 3 }]
      host_process: [{ node: "h:1", machine: db1 }, { node: "h:2", machine: db2 }]
      host: [{ machine: db1, uptime_seconds: 900000 }, { machine: db2, uptime_seconds: 60 }]
      kernel_trouble:
        - { machine: db1, kind: link-down, count: 9, age_seconds: 20, source: dmesg, text: "eth0: Link is Down" }
    expect: [{ node: "h:1", times: 9, source: dmesg, case: null }, { node: "h:2", times: 3, case: null }]
  - name: a few losses in a year are only a suspect
    given:
      network_card: [{ node: "h:1", device: eth0, link_losses: 7 }]
      host_process: [{ node: "h:1", machine: db1 }]
      host: [{ machine: db1, uptime_seconds: 900000 }, { machine: db2, uptime_seconds: 60 }]
      kernel_trouble:
        - { machine: db1, kind: link-down, count: 9, age_seconds: 900000 }
        - { machine: db1, kind: disk, count: 9, age_seconds: 20 }
        - { machine: db2, kind: link-down, count: 9, age_seconds: 20 }
    expect: [{ case: undated, node: "h:1" }]
  - name: another interface of the host has lost its link
    given:
      network_card: [{ node: "h:1", device: eth0, link_losses: 1 }]
      host_process: [{ node: "h:1", machine: db1 }]
      kernel_trouble: [{ machine: db1, kind: link-down, count: 9, age_seconds: 20, text: "eth1: Link is Down" }]
    expect: []
  - name: one running node was just marked as failed, and another was restarted
    given:
      network_card: [{ node: "h:1", link_losses: 7 }, { node: "h:2", link_losses: 7 }]
      host_process: [{ node: "h:1", machine: db1 }, { node: "h:2", machine: db2 }]
      node: [{ node: "h:1", id: aa, uptime_seconds: 9000 }, { node: "h:2", id: bb, uptime_seconds: 15 }]
      log_event:
        - { node: "h:3", kind: node-failing, subject_id: aa, age_seconds: 20 }
        - { node: "h:3", kind: node-failing, subject_id: bb, age_seconds: 20 }
        - { node: "h:3", kind: address-changed, subject_id: bb, age_seconds: 10 }
    expect: [{ node: "h:1", case: null }, { node: "h:2", case: undated }]
