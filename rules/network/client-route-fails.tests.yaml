tests:
  - name: the only seed refuses connections
    given:
      complaint: [{ symptom: refused }]
      node: [{ node: "h:1", state: refused }]
      client_route: [{ source: seed, node: "h:1", result: refused }]
    expect: [{ what: refused, severity: null }]
  - name: a seed that the message does not name drops connections
    given:
      complaint: [{ address: "h:2", node: "h:2" }]
      node: [{ node: "h:1", state: timed_out }]
      client_route: [{ source: seed, node: "h:1", result: timed_out }, { source: seed, node: "h:2", result: ok }]
    expect: [{ what: unreachable, severity: notice }]
  - name: a proxy sends a header, and another node is loading
    given:
      complaint: [{ symptom: bad-reply }]
      node: [{ node: "h:1", state: not_redis, obstacle: proxy_header }, { node: "h:2", state: answered }]
      info: [{ node: "h:2", field: loading, value: "1" }]
    expect: [{ what: proxy_header }, { what: loading }]
  - name: a running node is not at its address in the slot map
    given:
      complaint: [{ symptom: refused }]
      node: [{ node: "h:1", state: answered }]
      client_route: [{ source: CLUSTER SLOTS, node: "h:1", result: refused, endpoint: x, port: 1 }]
    expect: [{ what: announced }]
  - name: a member that is down is no seed
    given:
      complaint: [{ symptom: refused }]
      node: [{ node: "h:1", state: refused }]
    expect: []
