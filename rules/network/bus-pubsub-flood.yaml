title: The cluster bus carries mostly PUBLISH
severity: warning
applies: ">=4.0"
key: [node]
subjects: [node]
sql: |
  SELECT i.node AS node, i.publish_sent AS publish_sent, i.messages_sent AS messages_sent,
    i.publish_sent * 100 / i.messages_sent AS percent, n.uptime_seconds AS uptime_seconds, l.bus_links_bytes AS buffers
  FROM cluster_info AS i
  JOIN node AS n ON n.node = i.node
  LEFT JOIN memory AS l ON l.node = i.node
  -- More than half of the messages, and more than 100 each second since the start.
  WHERE i.publish_sent * 2 > i.messages_sent AND i.publish_sent > n.uptime_seconds * 100 AND i.publish_sent > 100000
message: "{percent} % of the bus messages of {node:node} are PUBLISH ({publish_sent:number})"
impact: "pings wait behind them: nodes are suspected needlessly, and bus buffers grow"
explain: |
  Plain PUBLISH in a cluster is sent to every node, subscribed or not. With many nodes and many messages the bus, which is there
  for pings and votes, becomes a broadcast channel.
  By hand: cluster_stats_messages_publish_sent in CLUSTER INFO versus cluster_stats_messages_sent.
explains: []
evidence:
  - { source: "{node:node} CLUSTER INFO", text: "{publish_sent} of {messages_sent} messages sent" }
falsepositives:
  - "Counters run from the start of the process: a flood in the past still shows for a while."
references:
  - "redis/redis#2672"
  - "redis/redis#12196"
  - "valkey-io/valkey#546"
fix:
  - advice: |
      Use sharded channels, which stay within one shard (7.0+): SPUBLISH and SSUBSCRIBE instead of PUBLISH and SUBSCRIBE.
tests:
  - name: a flood
    given:
      cluster_info: [{ node: "h:9001", state: ok, publish_sent: 500000, messages_sent: 510000 }]
      node: [{ node: "h:9001", uptime_seconds: 600 }]
    expect: [{ node: "h:9001", percent: 98 }]
  - name: a message now and then on a quiet bus
    given:
      cluster_info: [{ node: "h:9001", state: ok, publish_sent: 500000, messages_sent: 510000 }]
      node: [{ node: "h:9001", uptime_seconds: 600000 }]
    expect: []
  - name: mostly pings
    given:
      cluster_info: [{ node: "h:9001", state: ok, publish_sent: 200000, messages_sent: 510000 }]
      node: [{ node: "h:9001", uptime_seconds: 60 }]
    expect: []
