tests:
  - name: not started since the host was booted
    given:
      stopped_server: [{ node: "h:9001", machine: m, log_file: /l, silent_seconds: 900, unit: redis.service }]
      host: [{ machine: m, uptime_seconds: 600 }]
    expect: [{ node: "h:9001", seconds: 600, what: booted, disabled_unit: redis.service }]
  - name: the other nodes have long missed the server
    given:
      stopped_server: [{ node: "h:1", machine: m, log_file: /l, silent_seconds: 900 }]
      host: [{ machine: m, uptime_seconds: 600 }]
      absent_member: [{ node: "h:0", lasting: 0 }, { node: "h:1", lasting: 1 }]
    expect: [{ node: "h:1", lasting: 1 }]
  - name: shut down
    given:
      stopped_server: [{ node: "h:9001", machine: m, log_file: /l, silent_seconds: 50, config_file: /c }]
      host: [{ machine: m, uptime_seconds: 600 }]
      log_event: [{ node: "h:9001", file: /l, kind: stopped, count: 1, since_start: 1, text: bye }]
    expect: [{ node: "h:9001", seconds: 50, what: shut_down, disabled_unit: null }]
  - name: killed, and a shutdown from before its last start does not count
    given:
      stopped_server: [{ node: "h:9001", machine: m, log_file: /l, silent_seconds: 50 }]
      host: [{ machine: m, uptime_seconds: 600 }]
      log_event: [{ node: "h:9001", file: /l, kind: stopped, count: 1, since_start: 0, text: x }]
    expect: [{ node: "h:9001", what: killed }]
  - name: it crashed, another log says why it ended, or nobody knows its log
    given:
      stopped_server:
        - { node: "h:9001", machine: m, log_file: /l, silent_seconds: 50 }
        - { node: "h:9003", machine: m, log_file: /l, silent_seconds: 50 }
        - { node: "h:9004", machine: m }
      host: [{ machine: m, uptime_seconds: 600 }, { machine: other, uptime_seconds: 1 }]
      log_event:
        - { node: "h:9001", file: /l, kind: crash, count: 1, since_start: 1, text: x }
        - { node: "h:9003", file: /other, kind: stopped, count: 1, since_start: 1, text: x }
        - { node: "h:9009", file: /l, kind: stopped, count: 1, since_start: 1, text: x }
    expect: []
  - name: its log was not read
    given:
      stopped_server: [{ node: "h:9001", machine: m, log_file: /l, silent_seconds: 50 }]
      host: [{ machine: m, uptime_seconds: 600 }]
    expect: []
  - name: old servers that were killed while starting
    given:
      stopped_server:
        - { node: "h:1", machine: m, silent_seconds: 50 }
        - { node: "h:2", machine: m, silent_seconds: 50 }
        - { node: "h:3", machine: m, silent_seconds: 50 }
      host: [{ machine: m, uptime_seconds: 600 }]
      log_event:
        - { node: "h:1", kind: last-word, since_start: 1, text: Server initialized }
        - { node: "h:2", kind: last-word, since_start: 1, text: Configuration loaded }
        - { node: "h:3", kind: last-word, since_start: 1, text: "Redis version=6.2.6, pid=7, just started" }
    expect: [{ what: killed }, { what: killed }, { what: killed }]
  - name: a data file was damaged, belonged to another user, or was too new
    given:
      stopped_server:
        - { node: "h:1", machine: m, silent_seconds: 50 }
        - { node: "h:2", machine: m, silent_seconds: 50 }
        - { node: "h:3", machine: m, silent_seconds: 50 }
      host: [{ machine: m, uptime_seconds: 600 }]
      log_event:
        - { node: "h:1", kind: aof-corrupt, since_start: 1, text: Bad file format }
        - { node: "h:2", kind: aof-corrupt, since_start: 1, text: Permission denied }
        - { node: "h:3", kind: rdb-corrupt, since_start: 1, text: x }
        - { node: "h:3", kind: rdb-version-too-new, since_start: 1, text: x }
    expect: [{ node: "h:1", what: not_loaded }]
  - name: shut down after its log was rotated
    given:
      stopped_server: [{ node: "h:1", machine: m, log_file: /l, silent_seconds: 50 }]
      host: [{ machine: m, uptime_seconds: 600 }]
      log_event: [{ node: "h:1", file: /l, kind: stopped, text: bye }]
    expect: [{ what: shut_down }]
