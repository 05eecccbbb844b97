title: A node lost its id, and its slots with it
severity: critical
applies: ">=4.0"
key: [node]
subjects: [node]
sql: |
  SELECT n.node AS node, o.id AS old_id, n.id AS new_id, n.first_at AS at, o.slots AS slots, n.last_frame AS frame,
    RTRIM(RTRIM(n.node, '0123456789'), ':') AS ip, SUBSTR(n.node, LENGTH(RTRIM(n.node, '0123456789')) + 1) AS port, n.bus_port AS bus_port,
    (SELECT MIN(m.node) FROM bus_node AS m WHERE m.node <> n.node AND m.cluster = o.cluster) AS other,
    CASE WHEN o.slots GLOB '*-*' AND o.slots NOT GLOB '*[ ,]*' THEN REPLACE(o.slots, '-', ' ') ELSE 'FIRST LAST FIRST LAST' END AS ranges
  FROM bus_node AS n
  JOIN bus_node AS o ON o.node = n.node AND o.last_s < n.epoch_s
  -- Its slots went down with the id, unless a replica took them over.
  WHERE n.current_epoch = 0 AND o.current_epoch > 0 AND o.slot_count > 0
    AND NOT EXISTS (SELECT 1 FROM traffic_event AS e WHERE e.kind = 'promoted' AND e.subject = o.node)
message: "{node:node} lost its nodes.conf and came back empty under a new node id at {at:time}: its slots {slots} belong to the old id, and nobody serves them"
impact: "requests for these slots fail, and with cluster-require-full-coverage (the default) all others, too"
explain: |
  A node keeps its id in nodes.conf. Started without that file (deleted, another folder, a volume that was not mounted) it generates a
  new id and knows no other node. The others wait for the old id, and the master had no replica that could take over.
explains:
  - traffic/came-back-as-another
  - traffic/server-gone
  - traffic/bus-port-refused
  - traffic/bus-mixed-versions
  - traffic/bus-stranger
  - traffic/connect-refused
  - traffic/node-failed
  - traffic/pfail
  - traffic/no-candidate
  - traffic/handshake-stuck
  - traffic/clusterdown
  - traffic/cluster-state-down
  - traffic/slots-uncovered
evidence:
  - { source: "the bus", text: "{node}: {old_id} with slots {slots}, then {new_id} without any, frame {frame}" }
falsepositives:
  - "A replica that took over the slots: came-back-as-another covers that."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/"
fix:
  - advice: |
      If the old folder or volume still exists, stop the node, put nodes.conf and the data files back, and start it again. That fixes everything.
      Otherwise give the slots to the new node, in this order. Its data has to come from a backup. Do not forget the old id before the new node has the
      slots:
        redis-cli -u redis://{other} CLUSTER MEET {ip} {port} {bus_port}
        redis-cli -u redis://{node} CLUSTER BUMPEPOCH
        redis-cli -u redis://{node} CLUSTER ADDSLOTSRANGE {ranges}
        redis-cli --cluster call {other} CLUSTER FORGET {old_id}
      Before Redis 7.0 use ADDSLOTS with each slot. Then give each master a replica.
tests:
  - name: a master without replicas, and its volume is gone
    given:
      bus_node:
        - { node: "10.0.0.2:7001", id: aa, role: master, slots: "5461-10922", slot_count: 5462, current_epoch: 6, epoch_s: 0.1, last_s: 2.6, cluster: 1 }
        - { node: "10.0.0.2:7001", id: bb, role: master, current_epoch: 0, bus_port: 17001, epoch_s: 4.9, last_s: 5.0, cluster: 1 }
        - { node: "10.0.0.3:7001", id: cc, role: master, slots: "0-5460", slot_count: 5461, current_epoch: 6, epoch_s: 0.1, last_s: 5.0, cluster: 1 }
    expect: [{ node: "10.0.0.2:7001", old_id: aa, ip: 10.0.0.2, port: "7001", bus_port: 17001, other: "10.0.0.3:7001", ranges: "5461 10922" }]
  - name: several ranges
    given:
      bus_node:
        - { node: "h:1", id: aa, role: master, slots: "0-9,12", slot_count: 11, current_epoch: 6, epoch_s: 0.1, last_s: 2.6, cluster: 1 }
        - { node: "h:1", id: bb, role: master, current_epoch: 0, epoch_s: 4.9, last_s: 5.0, cluster: 1 }
    expect: [{ ranges: FIRST LAST FIRST LAST }]
  - name: its replica took over
    given:
      bus_node:
        - { node: "h:1", id: aa, role: master, slots: "0-9", slot_count: 10, current_epoch: 6, epoch_s: 0.1, last_s: 2.6, cluster: 1 }
        - { node: "h:1", id: bb, role: master, current_epoch: 0, epoch_s: 4.9, last_s: 5.0, cluster: 1 }
      traffic_event: [{ kind: promoted, node: "h:2", subject: "h:1" }]
    expect: []
  - name: a replica, a master without slots, a restart with its id
    given:
      bus_node:
        - { node: "h:1", id: aa, role: replica, slot_count: 0, current_epoch: 6, epoch_s: 0.1, last_s: 2.6, cluster: 1 }
        - { node: "h:1", id: bb, role: master, current_epoch: 0, epoch_s: 4.9, last_s: 5.0, cluster: 1 }
        - { node: "h:2", id: cc, role: master, slot_count: 0, current_epoch: 6, epoch_s: 0.1, last_s: 2.6, cluster: 1 }
        - { node: "h:2", id: dd, role: master, current_epoch: 0, epoch_s: 4.9, last_s: 5.0, cluster: 1 }
        - { node: "h:3", id: ee, role: master, slots: "0-9", slot_count: 10, current_epoch: 6, epoch_s: 0.1, last_s: 9.6, cluster: 1 }
    expect: []
