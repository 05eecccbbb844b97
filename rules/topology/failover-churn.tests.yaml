tests:
  - name: one shard, four elections in five minutes
    given:
      shard: [{ master: "h:9001" }, { master: "h:9002" }]
      member:
        - { node: "h:9001" }
        - { node: "h:9002" }
        - { node: "h:9004", master: "h:9001" }
        - { node: "h:9005", master: "h:9002" }
      cluster_info:
        - { node: "h:9001", votes_asked: 6, current_epoch: 12 }
        - { node: "h:9002", votes_asked: 3, current_epoch: 12 }
        - { node: "h:9004", votes_asked: 6, current_epoch: 12 }
        - { node: "h:9005", votes_asked: 0, current_epoch: 12 }
      node:
        - { node: "h:9001", known_nodes: 4, uptime_seconds: 300, node_timeout_ms: 2000 }
        - { node: "h:9002", known_nodes: 4, uptime_seconds: 300 }
        - { node: "h:9004", known_nodes: 4, uptime_seconds: 300 }
        - { node: "h:9005", known_nodes: 4, uptime_seconds: 300 }
    expect: [{ master: "h:9001", times: 4, epoch: 12, short_timeout: 1 }]
  - name: the logs show five recent elections
    given:
      shard: [{ master: "h:9001" }]
      member: [{ node: "h:9001" }, { node: "h:9004", master: "h:9001" }]
      log_event:
        - { node: "h:9001", kind: election-won, recent_count: 3, age_seconds: 60 }
        - { node: "h:9004", kind: election-won, recent_count: 2, age_seconds: 90 }
    expect: [{ master: "h:9001", times: 5 }]
  - name: a rolling upgrade, one failover and back for each shard
    given:
      shard: [{ master: "h:9001" }, { master: "h:9002" }]
      member:
        - { node: "h:9001" }
        - { node: "h:9002" }
        - { node: "h:9004", master: "h:9001" }
        - { node: "h:9005", master: "h:9002" }
      cluster_info:
        - { node: "h:9001", votes_asked: 3, current_epoch: 12 }
        - { node: "h:9002", votes_asked: 3, current_epoch: 12 }
        - { node: "h:9004", votes_asked: 3, current_epoch: 12 }
        - { node: "h:9005", votes_asked: 3, current_epoch: 12 }
      node:
        - { node: "h:9001", known_nodes: 4, uptime_seconds: 300 }
        - { node: "h:9002", known_nodes: 4, uptime_seconds: 300 }
        - { node: "h:9004", known_nodes: 4, uptime_seconds: 300 }
        - { node: "h:9005", known_nodes: 4, uptime_seconds: 300 }
    expect: []
  - name: many in a year, or a log that ended long ago
    given:
      shard: [{ master: "h:9001" }]
      member: [{ node: "h:9001" }]
      cluster_info: [{ node: "h:9001", votes_asked: 30, current_epoch: 60 }]
      node: [{ node: "h:9001", known_nodes: 4, uptime_seconds: 30000000 }]
      log_event: [{ node: "h:9001", kind: election-won, recent_count: 5, age_seconds: 600000 }]
    expect: []
  - name: requested failovers do not count, and do not hide the others
    given:
      shard: [{ master: "h:1" }, { master: "h:2" }]
      cluster_info: [{ node: "h:1", votes_asked: 12 }, { node: "h:2", votes_asked: 12 }]
      node: [{ node: "h:1", known_nodes: 4, uptime_seconds: 300 }, { node: "h:2", known_nodes: 4, uptime_seconds: 300 }]
      log_event:
        - { node: "h:1", kind: election-won, recent_count: 4, age_seconds: 60 }
        - { node: "h:1", kind: takeover, recent_count: 3, age_seconds: 60 }
        - { node: "h:2", kind: election-won, recent_count: 4, age_seconds: 60 }
      maintenance:
        - { node: "h:1", failovers: 7, recent_failovers: 7 }
        - { node: "h:2", failovers: 1, recent_failovers: 1 }
    expect: [{ master: "h:2", times: 3 }]
