title: One slot takes most of a node's time
severity: warning
applies: ">=8.0"
key: [node, slot]
subjects: [node]
sql: |
  WITH top AS MATERIALIZED (
    SELECT s.node AS node, s.slot AS slot, MAX(s.cpu_us) AS cpu_us, s.keys AS keys FROM slot_stat AS s GROUP BY s.node
  ),
  total AS MATERIALIZED (
    SELECT t.node AS node, SUM(c.duration_us) AS us
    FROM top AS t
    JOIN command_stat AS c ON c.node = t.node
    GROUP BY t.node
  )
  SELECT s.node AS node, s.slot AS slot, s.cpu_us * 100 / t.us AS percent, s.keys AS keys, n.slots_owned AS slots_owned
  FROM top AS s
  JOIN total AS t ON t.node = s.node AND t.us > 0
  JOIN node AS n ON n.node = s.node AND n.role = 'master'
  -- Half of the time goes to one of many slots, and the node is really busy: a tenth of its life and more.
  WHERE s.cpu_us * 2 > t.us AND n.slots_owned >= 10 AND t.us > n.uptime_seconds * 100000
message: "slot {slot} takes {percent} % of the command time of {node:node} ({keys:plural(key)} in it, {slots_owned} slots in all)"
impact: "the node is limited by that one slot; more nodes or a rebalance do not help, since a slot can't be split"
explain: |
  Keys with the same hash tag, or one key that everybody asks for, are served by one thread of one node. The others idle.
  CLUSTER SLOT-STATS (Valkey 8.0, Redis 8.2) counts the processor time for each slot. To find the key behind it, capture some
  traffic (rcdoctor pcap) or use redis-cli --hotkeys with an LFU policy; never MONITOR on a busy node.
explains: [clients/cpu-saturated, slots/data-unbalanced, clients/hot-node]
evidence:
  - { source: "{node:node} CLUSTER SLOT-STATS ORDERBY CPU-USEC", text: "slot {slot}: {percent} % of all commands' time, {keys} keys" }
falsepositives:
  - "A quiet node: a few commands in one slot are no load."
  - "A node with a handful of slots."
references:
  - "https://valkey.io/commands/cluster-slot-stats/"
fix:
  - advice: |
      A hot key: keep a copy in the clients (client-side caching), read from replicas (READONLY), or split it into several keys.
      A hot hash tag: make the tag finer, so that its keys spread over slots. To isolate the slot, move the other slots:
        redis-cli --cluster reshard {node}
tests:
  - name: one slot of many
    given:
      slot_stat: [{ node: "h:9001", slot: 42, keys: 3, cpu_us: 900000000 }, { node: "h:9001", slot: 43, keys: 3, cpu_us: 10 }]
      command_stat: [{ node: "h:9001", command: get, duration_us: 1000000000 }]
      node: [{ node: "h:9001", role: master, slots_owned: 5461, uptime_seconds: 5000 }]
    expect: [{ node: "h:9001", slot: 42, percent: 90 }]
  - name: a quiet node, an even load, time not counted, few slots
    given:
      slot_stat:
        - { node: "h:9001", slot: 42, keys: 3, cpu_us: 900 }
        - { node: "h:9002", slot: 43, keys: 3, cpu_us: 100000000 }
        - { node: "h:9003", slot: 44, keys: 3 }
        - { node: "h:9004", slot: 45, keys: 3, cpu_us: 900000000 }
      command_stat:
        - { node: "h:9001", command: get, duration_us: 1000 }
        - { node: "h:9002", command: get, duration_us: 1000000000 }
        - { node: "h:9003", command: get, duration_us: 1000000000 }
        - { node: "h:9004", command: get, duration_us: 1000000000 }
      node:
        - { node: "h:9001", role: master, slots_owned: 5461, uptime_seconds: 5000 }
        - { node: "h:9002", role: master, slots_owned: 5461, uptime_seconds: 5000 }
        - { node: "h:9003", role: master, slots_owned: 5461, uptime_seconds: 5000 }
        - { node: "h:9004", role: master, slots_owned: 1, uptime_seconds: 5000 }
    expect: []
