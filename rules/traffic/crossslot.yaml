title: A client uses keys from several slots in one command
severity: error
applies: ">=3.0"
key: [client, node]
subjects: { node: about, client: about }
sql: |
  SELECT e.client AS client, e.node AS node, SUM(e.count) AS count, MIN(e.first_frame) AS first_frame,
    GROUP_CONCAT(DISTINCT e.command) AS commands, MIN(e.stream) AS stream
  FROM traffic_error AS e
  WHERE e.code = 'CROSSSLOT'
  GROUP BY e.client, e.node
message: "{client} uses keys from several slots in one command on {node:node} ({commands}): {count:plural(CROSSSLOT)}, first in frame {first_frame}"
impact: "these commands always fail in a cluster"
explain: |
  A command, a transaction or a script may touch keys of one slot only, since slots live on different nodes. Keys that belong
  together get a common part in braces: {user7}:cart and {user7}:name are in the same slot. Code that was written for a single
  server fails here.
explains: []
evidence:
  - { source: "{client} to {node:node}", text: "{commands} answered -CROSSSLOT: first in frame {first_frame}, tcp.stream eq {stream}" }
falsepositives:
  - "TRYAGAIN during a reshard is something else."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/"
fix:
  - advice: |
      Give the keys a common hash tag, or use one command per key. Show a key's slot: redis-cli -u redis://{node} CLUSTER KEYSLOT KEY
tests:
  - name: MSET of two slots
    given:
      traffic_error: [{ client: 10.0.0.9, node: "10.0.0.1:7001", command: MSET, code: CROSSSLOT, count: 4, first_frame: 5, stream: 0 }]
    expect: [{ client: 10.0.0.9, node: "10.0.0.1:7001", count: 4, commands: MSET }]
  - name: other errors
    given:
      traffic_error: [{ client: 10.0.0.9, node: "10.0.0.1:7001", command: MGET, code: TRYAGAIN, count: 4, first_frame: 5, stream: 0 }]
    expect: []
