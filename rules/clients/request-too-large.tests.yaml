tests:
  - name: clients are disconnected during the scan
    given:
      counter: [{ node: "h:1", name: client_query_buffer_limit_disconnections, total: 9, trend: growing }]
      config: [{ node: "h:1", name: client-query-buffer-limit, value: "1048576", origin: live }]
    expect: [{ node: "h:1", times: 9, limit_lowered: 1, severity: null }]
  - name: only the running limit of this node counts
    given:
      counter: [{ node: "h:1", name: client_query_buffer_limit_disconnections, total: 9, trend: growing }]
      config:
        - { node: "h:2", name: client-query-buffer-limit, value: "1048576", origin: live }
        - { node: "h:1", name: client-query-buffer-limit, value: "1048576", origin: /redis.conf }
        - { node: "h:1", name: hz, value: "10", origin: live }
    expect: [{ node: "h:1", limit_lowered: null }]
  - name: once, long ago, or for another reason
    given:
      counter:
        - { node: "h:1", name: client_query_buffer_limit_disconnections, total: 1, trend: growing }
        - { node: "h:2", name: client_query_buffer_limit_disconnections, total: 9, trend: past }
        - { node: "h:2", name: evicted_clients, total: 9, trend: growing }
    expect: []
  - name: the failures have stopped
    given:
      counter: [{ node: "h:1", name: client_query_buffer_limit_disconnections, total: 9, trend: recent, increase: 0 }]
    expect: [{ node: "h:1", severity: warning }]
