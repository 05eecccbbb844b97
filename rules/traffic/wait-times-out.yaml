title: WAIT runs into its timeout
severity: error
applies: ">=3.0"
key: [client, node]
subjects: { node: node, client: about }
sql: |
  SELECT c.client AS client, c.node AS node, c.timed AS count, CAST(c.p50_us / 1000 AS INTEGER) AS ms, c.first_frame AS first_frame
  FROM traffic_command AS c
  WHERE c.command = 'WAIT' AND c.timed >= 3 AND c.p50_us >= 300000
message: "WAIT from {client} takes {ms} ms on {node:node}: it asks for more replicas than there are in sync, {count:plural(time)}"
impact: "each such write takes that long, and is not as safe as the application assumes"
explain: |
  WAIT returns as soon as enough replicas have acknowledged the writes, normally after one round trip. If there are too few, it returns their
  number when its timeout expires. That is not an error, so applications often miss it.
explains: []
evidence:
  - { source: "{client} to {node:node}", text: "WAIT: median {ms} ms, from frame {first_frame} on" }
falsepositives:
  - "The replicas are on another continent."
references:
  - "https://redis.io/docs/latest/commands/wait/"
fix:
  - advice: |
      Compare the number in WAIT with the replicas that are online, then lower it or add replicas:
        redis-cli -u redis://{node} INFO replication
tests:
  - name: WAIT 2 500 with one replica
    given: { traffic_command: [{ client: c, node: "h:1", command: WAIT, timed: 5, p50_us: 510000, first_frame: 1 }] }
    expect: [{ ms: 510 }]
  - name: the replicas answer
    given: { traffic_command: [{ client: c, node: "h:1", command: WAIT, timed: 5, p50_us: 900 }] }
    expect: []
