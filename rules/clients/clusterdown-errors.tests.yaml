tests:
  - name: two nodes are down in their own view and were asked
    given:
      error_stat: [{ node: "h:9001", error: CLUSTERDOWN, count: 7 }, { node: "h:9002", error: CLUSTERDOWN, count: 3 }]
      cluster_info: [{ node: "h:9001", state: fail }, { node: "h:9002", state: fail }]
    expect: [{ nodes: 2, count: 10, node: "h:9001", failed: 2 }]
  - name: up, but a slot nobody serves was asked for just now
    given:
      error_stat: [{ node: "h:9001", error: CLUSTERDOWN, count: 7 }]
      cluster_info: [{ node: "h:9001", state: ok }]
      rate: [{ node: "h:9001", name: errorstat_CLUSTERDOWN, difference: 2.0, per_second: 60.0, window_ms: 30 }]
    expect: [{ nodes: 1, failed: 0 }]
  - name: up again, or down and never asked
    given:
      error_stat: [{ node: "h:9001", error: CLUSTERDOWN, count: 7 }, { node: "h:9002", error: MOVED, count: 7 }]
      cluster_info: [{ node: "h:9001", state: ok }, { node: "h:9002", state: fail }]
    expect: []
  - name: a slot owner is down
    given:
      traffic_error:
        - { client: 10.0.0.9, node: "h:1", command: GET, code: CLUSTERDOWN, reason: The cluster is down, count: 2,
            first_frame: 5 }
        - { client: 10.0.0.8, node: "h:1", command: SET, code: CLUSTERDOWN,
            reason: The cluster is down and only accepts read commands, count: 1, first_frame: 4 }
    expect: [{ case: capture, node: "h:1", count: 3, clients: 2, first_frame: 4 }]
  - name: stated in pasted text or a log (cluster-fail)
    given:
      reported_fault:
        - { node: "h:1", kind: cluster-fail, text: x }
        - { node: "h:9", kind: other, text: x }
    expect: [{ case: reported, node: "h:1" }]
  - name: one slot only, another error
    given:
      traffic_error:
        - { client: 10.0.0.9, node: "h:1", command: GET, code: CLUSTERDOWN, reason: Hash slot not served, count: 2,
            first_frame: 5 }
        - { client: 10.0.0.9, node: "h:1", command: GET, code: MASTERDOWN, count: 2, first_frame: 5 }
    expect: []
  - name: the first two seconds of a node
    given:
      traffic_error:
        - { client: 10.0.0.9, node: "h:1", command: GET, code: CLUSTERDOWN, reason: The cluster is down, count: 7,
            seconds: 1.9, first_frame: 8, last_frame: 26 }
      connect_failure: [{ client: 10.0.0.9, server: "h:1", outcome: refused, count: 1, first_frame: 1 }]
      traffic_command: [{ client: 10.0.0.9, node: "h:1", command: GET, calls: 12, replies: 12, last_frame: 40 }]
    expect: []
  - name: it lasts
    given:
      traffic_error:
        - { client: 10.0.0.9, node: "h:1", command: GET, code: CLUSTERDOWN, reason: The cluster is down, count: 7,
            seconds: 5.0, first_frame: 8, last_frame: 26 }
      connect_failure: [{ client: 10.0.0.9, server: "h:1", outcome: refused, count: 1, first_frame: 1 }]
      traffic_command: [{ client: 10.0.0.9, node: "h:1", command: GET, calls: 12, replies: 12, last_frame: 40 }]
    expect: [{ count: 7 }]
  - name: "no start: the node was never refused, did not answer connections, or stopped afterwards"
    given:
      traffic_error:
        - { client: c, node: "h:1", command: GET, code: CLUSTERDOWN, seconds: 2, first_frame: 8, last_frame: 26 }
      connect_failure:
        - { server: "h:2", outcome: refused, first_frame: 1 }
        - { server: "h:1", outcome: unanswered, first_frame: 1 }
        - { server: "h:1", outcome: refused, first_frame: 30 }
      traffic_command: [{ client: c, node: "h:1", command: GET, replies: 12, last_frame: 40 }]
    expect: [{ node: "h:1" }]
  - name: a node that was started never serves these requests, only other clients and commands
    given:
      traffic_error:
        - { client: c, node: "h:1", command: GET, code: CLUSTERDOWN, seconds: 2, first_frame: 8, last_frame: 26,
            count: 3 }
        - { client: c, node: "h:1", command: SET, code: CLUSTERDOWN, seconds: 2, first_frame: 8, last_frame: 26,
            count: 2 }
      connect_failure: [{ server: "h:1", outcome: refused, first_frame: 1 }]
      traffic_command:
        - { client: c, node: "h:1", command: GET, replies: 12, last_frame: 26 }
        - { client: d, node: "h:1", command: GET, replies: 12, last_frame: 40 }
        - { client: c, node: "h:2", command: GET, replies: 12, last_frame: 40 }
        - { client: c, node: "h:1", command: PING, replies: 12, last_frame: 40 }
        - { client: c, node: "h:1", command: SET, replies: 0, last_frame: 40 }
    expect: [{ node: "h:1", count: 5 }]
  - name: of two nodes that were down, one still refuses a slot
    given:
      error_stat: [{ node: "h:1", error: CLUSTERDOWN, count: 7 }, { node: "h:2", error: CLUSTERDOWN, count: 3 }]
      rate:
        - { node: "h:1", name: errorstat_CLUSTERDOWN, difference: 2 }
        - { node: "h:2", name: errorstat_MOVED, difference: 9 }
    expect: [{ nodes: 1, count: 7 }]
