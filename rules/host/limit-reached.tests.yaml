tests:
  - name: units with LimitFSIZE and LimitAS
    given:
      host_process: [{ node: "h:1", file_size_limit: 4096 }, { node: "h:2", address_limit: 8192 }]
      log_event:
        - { node: "h:1", kind: save-failed, age_seconds: 5, text: "Background saving terminated by signal 25" }
        - { node: "h:2", kind: fork-failed, age_seconds: 5, text: "fork: Cannot allocate memory" }
    expect: [{ case: file_size, amount: 4096 }, { case: address_space, amount: 8192 }]
  - name: two machines have no free ports, one of them because a client leaks connections
    given:
      host: [{ machine: a, local_ports: 3 }, { machine: b, local_ports: 3 }]
      host_process: [{ node: "a:1", machine: a }, { node: "b:1", machine: b }]
      broken_connection:
        - { origin: "a:1", text: Cannot assign requested address }
        - { origin: "b:1", text: Cannot assign requested address }
      client: [{ host: b, idle_seconds: 60 }, { host: b, idle_seconds: 70 }]
    expect: [{ node: "a:1", machine: a, case: ports }, { node: "b:1", machine: b, case: ports_leaked }]
  - name: forks failed before the last start or yesterday; now only a node without limits fails
    given:
      host_process: [{ node: "h:1", process_limit: 5 }, { node: "h:2", process_limit: 5 }, { node: "h:3" }]
      persistence: [{ node: "h:2", save_status: ok }, { node: "h:3", save_status: err }]
      log_event:
        - { node: "h:1", kind: fork-failed, since_start: 0, age_seconds: 60, text: Resource temporarily unavailable }
        - { node: "h:2", kind: fork-failed, since_start: 1, age_seconds: 90000, text: Resource temporarily unavailable }
        - { node: "h:3", kind: fork-failed, since_start: 1, age_seconds: 60, text: Resource temporarily unavailable }
    expect: []
  - name: a quota of two CPUs throttles only saves, and the full conntrack table is on a machine without nodes
    given:
      host_process: [{ node: "h:1", machine: m, processor_limit: 200, throttled_percent: 20 }]
      host: [{ machine: n, tracked_connections: 1000, tracked_connections_max: 1000 }]
    expect: []
