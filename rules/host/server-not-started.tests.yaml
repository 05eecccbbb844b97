tests:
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
