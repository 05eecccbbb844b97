tests:
  - name: a limit of processes
    given:
      host_process: [{ node: "h:1", machine: m, pid: 7, process_limit: 5 }]
      persistence: [{ node: "h:1", save_status: err }]
      log_event:
        - { node: "h:1", file: /l, kind: fork-failed, since_start: 1,
            text: "Can't save in background: fork: Resource temporarily unavailable" }
    expect: [{ node: "h:1", amount: 5, case: processes }]
  - name: a container with few tasks
    given:
      host_process: [{ node: "h:1", machine: m, pid: 7, process_limit: 90000, tasks: 6, task_limit: 6 }]
      persistence: [{ node: "h:1", save_status: err }]
      log_event: [{ node: "h:1", file: /l, kind: fork-failed, text: "fork: Resource temporarily unavailable" }]
    expect: [{ amount: 6 }]
  - name: a CPU quota of 5%, and a full conntrack table
    given:
      host_process: [{ node: "h:1", machine: m, pid: 7, processor_limit: 5, throttled_percent: 80 }]
      node: [{ node: "h:1", uptime_seconds: 100 }]
      command_stat: [{ node: "h:1", command: get, calls: 100000, duration_us: 100000 }]
      client: [{ node: "h:1", command: get, idle_seconds: 5 }]
      host: [{ machine: m, tracked_connections: 1000, tracked_connections_max: 1000 }]
    expect: [{ case: cpu, amount: 5 }, { case: conntrack, amount: 1000 }]
  - name: limits that nobody reaches, and saves that fail for other reasons
    given:
      host_process:
        - { node: "h:1", machine: m, pid: 7, process_limit: 90000, tasks: 6, task_limit: 600, processor_limit: 50,
            throttled_percent: 0, file_size_limit: 9 }
      host: [{ machine: m, tracked_connections: 10, tracked_connections_max: 1000 }]
      persistence: [{ node: "h:1", save_status: err }]
      log_event:
        - { node: "h:1", file: /l, kind: save-failed,
            text: "Failed opening the temp RDB file: No such file or directory" }
    expect: []
  - name: LimitFSIZE makes a save fail, but LimitAS does not apply to fork
    given:
      host_process: [{ node: "h:1", file_size_limit: 4096 }, { node: "h:2", address_limit: 8192 }]
      log_event:
        - { node: "h:1", kind: save-failed, age_seconds: 5, text: "Background saving terminated by signal 25" }
        - { node: "h:2", kind: fork-failed, age_seconds: 5, text: "fork: Cannot allocate memory" }
    expect: [{ case: file_size, amount: 4096 }]
  - name: two hosts have no free ports, one of them because a client leaks connections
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
  - name: a quota of two CPUs throttles only saves, and the full conntrack table is on a host without nodes
    given:
      host_process: [{ node: "h:1", machine: m, processor_limit: 200, throttled_percent: 20 }]
      node: [{ node: "h:1", uptime_seconds: 100 }]
      command_stat: [{ node: "h:1", command: get, calls: 9000000, duration_us: 9000000 }]
      host: [{ machine: n, tracked_connections: 1000, tracked_connections_max: 1000 }]
    expect: []
  - name: throttled by its start and by scans (a), under a load that is over (b), and hardly at all (c)
    given:
      node: [{ node: a, uptime_seconds: 100 }, { node: b, uptime_seconds: 100 }, { node: c, uptime_seconds: 100 }]
      host_process:
        - { node: a, processor_limit: 15, throttled_percent: 60 }
        - { node: b, processor_limit: 15, throttled_percent: 60 }
        - { node: c, processor_limit: 15, throttled_percent: 2 }
      command_stat:
        - { node: a, command: cluster|countkeysinslot, calls: 900000, duration_us: 900000 }
        - { node: a, command: get, calls: 500, duration_us: 500 }
        - { node: b, command: get, calls: 900000, duration_us: 900000 }
        - { node: c, command: get, calls: 900000, duration_us: 900000 }
      client:
        - { node: a, command: get, idle_seconds: 0 }
        - { node: b, command: get, idle_seconds: 70 }
        - { node: b, command: llen, idle_seconds: 0, own: 1 }
        - { node: b, command: publish, idle_seconds: 0 }
        - { node: b, command: config|get, idle_seconds: 0 }
      rate:
        - { node: a, name: used_cpu_user, per_second: 0.15, window_ms: 1000 }
        - { node: b, name: total_commands_processed, difference: 25, per_second: 2500 }
        - { node: b, name: total_net_output_bytes, difference: 9000, per_second: 9000 }
        - { node: c, name: used_cpu_user, per_second: 0.15, window_ms: 1000 }
    expect: [{ node: b, case: cpu_earlier }]
  - name: pods without a shell, at the limit now (a), at half of it (b), and measured too briefly (c)
    given:
      node: [{ node: a }, { node: b }, { node: c }]
      pod:
        - { node: a, pod: redis-0, processor_limit: 15 }
        - { node: b, pod: redis-1, processor_limit: 30 }
        - { node: c, pod: redis-2, processor_limit: 15 }
      command_stat:
        - { node: a, command: get, calls: 90000, duration_us: 90000 }
        - { node: b, command: get, calls: 90000, duration_us: 90000 }
        - { node: c, command: get, calls: 90000, duration_us: 90000 }
      rate:
        - { node: a, name: total_commands_processed, difference: 5000, per_second: 5000, window_ms: 1000 }
        - { node: a, name: used_cpu_user, per_second: 0.15, window_ms: 1000 }
        - { node: b, name: total_commands_processed, difference: 5000, per_second: 5000, window_ms: 1000 }
        - { node: b, name: used_cpu_user, per_second: 0.15, window_ms: 1000 }
        - { node: c, name: total_commands_processed, difference: 200, per_second: 20000, window_ms: 10 }
        - { node: c, name: used_cpu_user, per_second: 0.9, window_ms: 10 }
    expect: [{ node: a, machine: redis-0, case: cpu_now, used: 100 }]
  - name: two use most of their quota, and one of them waits for the rest
    given:
      node: [{ node: a }, { node: b }]
      pod: [{ node: a, pod: a, processor_limit: 5 }, { node: b, pod: b, processor_limit: 5 }]
      command_stat:
        - { node: a, command: set, calls: 90000, duration_us: 90000 }
        - { node: b, command: set, calls: 90000, duration_us: 90000 }
      client: [{ node: a, command: set, idle_seconds: 0 }, { node: b, command: set, idle_seconds: 0 }]
      rate:
        - { node: a, name: used_cpu_sys, per_second: 0.035, window_ms: 1000 }
        - { node: a, name: eventloop_duration_sum, per_second: 400000 }
        - { node: b, name: used_cpu_sys, per_second: 0.035, window_ms: 1000 }
        - { node: b, name: eventloop_duration_sum, per_second: 40000 }
    expect: [{ node: a, case: cpu_now }]
  - name: the commands within EXEC count once towards the quota
    given:
      node: [{ node: a, uptime_seconds: 1000 }, { node: b, uptime_seconds: 1000 }]
      host_process:
        - { node: a, machine: a, processor_limit: 10, throttled_percent: 20 }
        - { node: b, machine: b, processor_limit: 10, throttled_percent: 20 }
      command_stat:
        - { node: a, command: exec, calls: 9, duration_us: 3000000 }
        - { node: a, command: sort, calls: 9, duration_us: 3000000 }
        - { node: b, command: sort, calls: 9, duration_us: 6000000 }
      info:
        - { node: a, field: eventloop_duration_cmd_sum, value: "3000000" }
        - { node: a, field: eventloop_duration_sum, value: "9000000" }
        - { node: b, field: eventloop_duration_cmd_sum, value: "6000000" }
    expect: [{ node: b, case: cpu_earlier }]
  - name: the advised connection limit is above the current one
    given:
      host: [{ machine: m, tracked_connections: 2000000, tracked_connections_max: 2000000 }]
      host_process: [{ node: a, machine: m }]
    expect: [{ wanted: 4000000 }]
  - name: a wide port range is not narrowed
    given:
      host: [{ machine: m, local_ports: 60000 }]
      host_process: [{ node: a, machine: m }]
      broken_connection: [{ origin: a, text: Cannot assign requested address }]
    expect: [{ narrow: 0 }]
