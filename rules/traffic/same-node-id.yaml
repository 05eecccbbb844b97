title: Two servers run with the same node id
severity: critical
applies: ">=3.0"
key: [id]
subjects: { node: node, other: node }
sql: |
  SELECT c.id AS id, c.node AS node, c.other_node AS other, c.since_at AS at, c.since_frame AS frame
  FROM bus_collision AS c
  WHERE c.kind = 'node_id'
message: "{node:node} and {other:node} run with the same node id {id}: one is a copy of the other"
impact: "the others see them as one node whose address keeps changing; clients are sent to either one, and writes end up on both"
explain: |
  A node keeps its id in nodes.conf. Copying the data folder or the whole machine (a clone, a snapshot, a restored backup beside the
  original) copies the id. Both then speak on the cluster bus as the same member.
explains:
  - traffic/clusterdown
  - traffic/cluster-state-down
  - traffic/pfail
  - traffic/lonely-suspicion
  - traffic/node-failed
  - traffic/flapping
  - traffic/bus-slow
  - traffic/bus-update
  - traffic/half-open-link
  - traffic/handshake-stuck
  - traffic/epoch-collision
  - traffic/epoch-lag
  - traffic/slot-claimed-twice
  - traffic/slots-uncovered
  - traffic/moved-loop
  - traffic/wrong-node
  - traffic/moved-no-refresh
  - traffic/no-candidate
  - traffic/announced-address-wrong
  - traffic/full-resync-loop
evidence:
  - { source: "the cluster bus, {at}", text: "messages of {id} from {node} and {other} in turn: frame {frame}" }
falsepositives:
  - "A node that was given a new address: it changes once."
  - "A capture on both sides of a NAT, which shows each message twice."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/"
fix:
  - advice: |
      Stop the copy, which is the one that was started last (INFO server, uptime_in_seconds). If it is needed, delete its nodes.conf
      and its data before it starts again, and add it as a new node:
        redis-cli -u redis://{other} INFO server
        redis-cli -u redis://{other} SHUTDOWN NOSAVE
tests:
  - name: a cloned machine
    given:
      bus_collision: [{ kind: node_id, node: "10.0.0.1:7001", id: a1, other_node: "10.0.0.9:7001", other_id: a1, since_frame: 7 }]
    expect: [{ id: a1, node: "10.0.0.1:7001", other: "10.0.0.9:7001", frame: 7 }]
  - name: one epoch
    given:
      bus_collision: [{ kind: config_epoch, node: "10.0.0.1:7001", id: a1, other_node: "10.0.0.9:7001", other_id: b1, since_frame: 7 }]
    expect: []
