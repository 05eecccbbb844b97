title: Published messages flood the bus
severity: warning
applies: ">=3.0"
key: [sender]
subjects: { sender: node }
parameters:
  percent: { default: 80, unit: "%", meaning: "share of the bytes of the bus from which they count as a flood" }
sql: |
  SELECT m.sender AS sender, SUM(m.bytes) AS bytes, SUM(m.count) AS count, SUM(m.bytes) * 100 / t.bytes AS percent, MIN(m.first_frame) AS first_frame
  FROM bus_message AS m
  JOIN (SELECT SUM(bytes) AS bytes FROM bus_message) AS t
  WHERE m.type IN ('PUBLISH', 'PUBLISHSHARD')
  GROUP BY m.sender
  HAVING SUM(m.bytes) * 100 >= t.bytes * :percent AND (SUM(m.count) >= 200 OR SUM(m.bytes) >= 4194304)
message: "{percent} % of the bytes on the bus are Pub/Sub messages from {sender}: {count:plural(message)}, {bytes:bytes}"
impact: "pings wait behind them; with large messages or slow links nodes suspect each other"
explain: |
  PUBLISH on one node goes to every other node of the cluster, whether anybody listens there or not, with a header of 2.2 kB each
  time (16 bytes between nodes since Valkey 8). A cluster of 50 nodes turns 1000 messages a second into 49,000. Sharded
  Pub/Sub (SPUBLISH, since 7.0) stays in one shard.
explains:
  - traffic/bus-slow
  - traffic/pfail
  - traffic/retransmissions
  - traffic/server-stall
  - traffic/node-failed
  - traffic/big-request
evidence:
  - { source: "{sender}", text: "{count:plural(message)} with {bytes:bytes}: from frame {first_frame} on" }
falsepositives:
  - "A quiet cluster with a few messages: few bytes in total."
references:
  - "https://redis.io/docs/latest/develop/interact/pubsub/"
fix:
  - advice: |
      PUBLISH goes to all nodes, SPUBLISH only to one shard. Send fewer and smaller messages, or use a separate cluster for Pub/Sub.
tests:
  - name: a loop of PUBLISH
    given:
      bus_message:
        - { sender: "10.0.0.1:7001", source: 10.0.0.1, type: PUBLISH, bytes: 200000, count: 150, first_frame: 9 }
        - { sender: "10.0.0.1:7001", source: 10.0.0.1, type: PUBLISHSHARD, bytes: 200000, count: 50, first_frame: 8 }
        - { sender: "10.0.0.1:7001", source: 10.0.0.1, type: PING, bytes: 100000, count: 40, first_frame: 1 }
    expect: [{ bytes: 400000, count: 200, percent: 80, first_frame: 8 }]
  - name: few, or a small share
    given:
      bus_message:
        - { sender: "10.0.0.1:7001", source: 10.0.0.1, type: PUBLISH, bytes: 400000, count: 199, first_frame: 9 }
        - { sender: "10.0.0.2:7001", source: 10.0.0.2, type: PUBLISH, bytes: 4000, count: 400, first_frame: 9 }
        - { sender: "10.0.0.1:7001", source: 10.0.0.1, type: PING, bytes: 10000, count: 400, first_frame: 1 }
    expect: []
  - name: the nodes of one machine, each with a share
    given:
      bus_message:
        - { sender: "127.0.0.1:7001", source: 127.0.0.1, type: PUBLISH, bytes: 450000, count: 400, first_frame: 9 }
        - { sender: "127.0.0.1:7002", source: 127.0.0.1, type: PUBLISH, bytes: 450000, count: 400, first_frame: 9 }
        - { sender: "127.0.0.1:7001", source: 127.0.0.1, type: PING, bytes: 100000, count: 40, first_frame: 1 }
    expect: []
