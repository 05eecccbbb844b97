tests:
  - name: nine times in a minute
    given:
      activity: [{ node: "h:1", query_limit_disconnections: 9 }]
      node: [{ node: "h:1", uptime_seconds: 60 }]
      config:
        - { node: "h:1", name: client-query-buffer-limit, value: "1048576", origin: live }
    expect: [{ node: "h:1", times: 9, limit_lowered: 1 }]
  - name: only the running limit of this node counts
    given:
      activity: [{ node: "h:1", query_limit_disconnections: 9 }]
      node: [{ node: "h:1", uptime_seconds: 60 }]
      config:
        - { node: "h:2", name: client-query-buffer-limit, value: "1048576", origin: live }
        - { node: "h:1", name: client-query-buffer-limit, value: "1048576", origin: /redis.conf }
        - { node: "h:1", name: hz, value: "10", origin: live }
    expect: [{ node: "h:1", limit_lowered: null }]
  - name: once, or a few times in a day
    given:
      activity: [{ node: "h:1", query_limit_disconnections: 1 }, { node: "h:2", query_limit_disconnections: 9 }]
      node: [{ node: "h:1", uptime_seconds: 60 }, { node: "h:2", uptime_seconds: 86400 }]
    expect: []
  - name: the failures have stopped
    given:
      node: [{ node: "h:1", state: answered, user: default, uptime_seconds: 60 }]
      activity: [{ node: "h:1", query_limit_disconnections: 9 }]
      past_failure: [{ node: "h:1", name: client_query_buffer_limit_disconnections }]
    expect: [{ node: "h:1", severity: warning }]
  - name: the failures have stopped only on another node
    given:
      node: [{ node: "h:1", state: answered, user: default, uptime_seconds: 60 }]
      activity: [{ node: "h:1", query_limit_disconnections: 9 }]
      past_failure: [{ node: "h:2", name: client_query_buffer_limit_disconnections }]
    expect: [{ node: "h:1", severity: null }]
