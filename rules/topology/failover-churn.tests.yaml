tests:
  - name: one shard, four elections in five minutes
    given:
      shard: [{ master: "h:9001" }, { master: "h:9002" }]
      member:
        - { node: "h:9001" }
        - { node: "h:9002" }
        - { node: "h:9004", master: "h:9001" }
        - { node: "h:9005", master: "h:9002" }
      cluster_info: [{ node: "h:9001", current_epoch: 12 }]
      counter:
        - { node: "h:9001", name: vote_requests, recent: 6 }
        - { node: "h:9002", name: vote_requests, recent: 3 }
        - { node: "h:9004", name: vote_requests, recent: 6 }
        - { node: "h:9005", name: vote_requests, recent: 0 }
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
      cluster_info: [{ node: "h:9001", current_epoch: 12 }]
      counter:
        - { node: "h:9001", name: vote_requests, recent: 3 }
        - { node: "h:9002", name: vote_requests, recent: 3 }
        - { node: "h:9004", name: vote_requests, recent: 3 }
        - { node: "h:9005", name: vote_requests, recent: 3 }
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
      counter: [{ node: "h:9001", name: vote_requests, total: 30, trend: past, recent: 0 }]
      node: [{ node: "h:9001", known_nodes: 4, uptime_seconds: 30000000 }]
      log_event: [{ node: "h:9001", kind: election-won, recent_count: 5, age_seconds: 600000 }]
    expect: []
  - name: requested failovers do not count, and do not hide the others
    given:
      shard: [{ master: "h:1" }, { master: "h:2" }]
      counter: [{ node: "h:1", name: vote_requests, recent: 12 }, { node: "h:2", name: vote_requests, recent: 12 }]
      node: [{ node: "h:1", known_nodes: 4, uptime_seconds: 300 }, { node: "h:2", known_nodes: 4, uptime_seconds: 300 }]
      log_event:
        - { node: "h:1", kind: election-won, recent_count: 4, age_seconds: 60 }
        - { node: "h:1", kind: takeover, recent_count: 3, age_seconds: 60 }
        - { node: "h:2", kind: election-won, recent_count: 4, age_seconds: 60 }
      maintenance:
        - { node: "h:1", failovers: 7, recent_failovers: 7 }
        - { node: "h:2", failovers: 1, recent_failovers: 1 }
    expect: [{ master: "h:2", times: 3 }]
  - name: a replica keeps retrying one election that it can't win
    given:
      shard: [{ master: "h:1", master_alive: 0 }]
      member: [{ node: "h:4", master: "h:1" }]
      node: [{ node: "h:4", known_nodes: 6, uptime_seconds: 120 }]
      counter: [{ node: "h:4", name: vote_requests, recent: 20 }]
    expect: []
  - name: without logs, old servers have had four elections in each shard, but only one shard had a recent outage
    given:
      shard: [{ master: "h:1" }, { master: "h:2" }]
      member: [{ node: "h:1" }, { node: "h:4", master: "h:1" }, { node: "h:2" }]
      node:
        - { node: "h:1", known_nodes: 4, uptime_seconds: 9000 }
        - { node: "h:2", known_nodes: 4, uptime_seconds: 9000 }
        - { node: "h:4", known_nodes: 4, uptime_seconds: 9000 }
        - { node: "h:5", known_nodes: 4, uptime_seconds: 60 }
      counter:
        - { node: "h:1", name: vote_requests, total: 6, trend: past, recent: 0 }
        - { node: "h:4", name: vote_requests, total: 6, trend: past, recent: 0 }
        - { node: "h:2", name: vote_requests, total: 12, trend: past, recent: 0 }
      bus_link:
        - { observer: "h:2", peer: "h:1", direction: to, age_ms: 40000 }
        - { observer: "h:1", peer: "h:2", direction: to, age_ms: 8000000 }
        - { observer: "h:4", peer: "h:2", direction: to, age_ms: 30000 }
        - { observer: "h:1", peer: "h:2", direction: from, age_ms: 40000 }
        - { observer: "h:5", peer: "h:2", direction: to, age_ms: 60000 }
    expect: [{ case: undated, master: "h:1", times: 4 }]
