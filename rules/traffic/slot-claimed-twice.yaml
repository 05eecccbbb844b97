title: Two masters claim the same slots
severity: critical
applies: ">=3.0"
key: [node, other]
subjects: { node: node, other: node, slots: slots }
parameters:
  seconds: { default: 2, unit: "s", meaning: "time for which two may claim a slot while it moves" }
sql: |
  SELECT c.node AS node, c.other AS other, c.slots AS slots, c.slot_count AS slot_count, c.config_epoch AS epoch, c.other_epoch AS other_epoch,
    CAST(c.seconds AS INTEGER) AS seconds, c.frame AS frame
  FROM bus_slot_claim AS c
  WHERE c.seconds >= :seconds
message: "{node:node} (epoch {epoch}) and {other:node} (epoch {other_epoch}) both claim {slot_count:plural(slot)}: {slots:slots}, frame {frame}"
impact: "both accept writes for them; when the two meet, the writes of one of them are lost"
explain: |
  Each message carries the slots of its sender. For a moment two may claim a slot while a move or a failover ends; then the higher
  config epoch wins and the other one is told by UPDATE. If it persists, the two don't hear each other (a partition, two clusters that
  were merged), or their epochs are equal.
explains:
  - traffic/moved-loop
evidence:
  - { source: "{node:node} and {other:node}", text: "both claimed {slots} for {seconds:duration} at least: frame {frame}" }
falsepositives:
  - "A failover or the end of a move: over within a second."
  - "A replica repeats its master's slots."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/"
fix:
  - advice: |
      Stop writes to these slots. See who has the keys, and let the other one give the slots up; rcdoctor fix does it with evidence:
        redis-cli --cluster check {node}
tests:
  - name: the same range on two nodes
    given:
      bus_slot_claim: [{ node: "10.0.0.1:7001", other: "10.0.0.2:7001", slots: "0-5", slot_count: 6, config_epoch: 1, other_epoch: 2, seconds: 2.5, frame: 9 }]
    expect: [{ node: "10.0.0.1:7001", other: "10.0.0.2:7001", slots: "0-5", slot_count: 6, seconds: 2 }]
  - name: the end of a move
    given:
      bus_slot_claim: [{ node: "10.0.0.1:7001", other: "10.0.0.2:7001", slots: "0-5", slot_count: 6, config_epoch: 1, other_epoch: 2, seconds: 1.5, frame: 9 }]
    expect: []
