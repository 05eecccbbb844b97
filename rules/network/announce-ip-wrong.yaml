title: A node announces an address at which it does not answer
severity: error
applies: ">=4.0"
key: [node]
subjects: [node, claimed]
sql: |
  SELECT n.node AS node, c.address AS claimed, a.value AS announced, c.result AS result, c.answers_id AS answers_id, c.id AS id
  FROM address_claim AS c
  JOIN node AS n ON n.node = c.node AND n.state = 'answered'
  JOIN config AS a ON a.node = n.node AND a.origin = 'live' AND a.name = 'cluster-announce-ip' AND a.value NOT IN ('')
  WHERE c.address <> c.node
    AND (c.answers_id <> c.id OR (c.answers_id IS NULL AND c.result IN ('refused', 'timed_out', 'unreachable')))
message: "{node:node} announces {claimed}, where it does not answer"
impact: "clients are sent there by MOVED and fail, and replicas can't connect; cluster_state stays ok"
explain: |
  cluster-announce-ip is what a node tells the others about itself, and what they tell clients. It is meant for containers and NAT.
  Here nothing, or another node, answers at the announced address. Existing bus connections stay up, so no node is marked
  fail; clients and replicas are the ones that notice.
  By hand: CLUSTER MYID at the announced address fails or gives another id.
explains:
  - config/running-differs-from-file
  - replication/replica-wrong-master-address
  - replication/replication-link-down
  - network/unreachable-from-here
  - topology/replica-of-itself
  - network/stale-ip-after-restart
  - topology/node-unresponsive
evidence:
  - { node: node, config: cluster-announce-ip }
  - { source: "CLUSTER MYID at {claimed}", text: "{result}, {answers_id}" }
falsepositives:
  - "rcdoctor runs outside the network in which that address is valid: test from where the clients are."
  - "The announced address is another route to the same node."
references:
  - "redis/redis#6811"
  - "redis/redis#2527"
  - "redis/redis#7460"
fix:
  - title: "make {node} announce its actual address"
    risk: safe
    on: node
    run: [CONFIG, SET, cluster-announce-ip, ""]
    undo: [CONFIG, SET, cluster-announce-ip, "{announced}"]
    check: { gone_within: 20s }
  - { title: "persist the change on {node}", risk: safe, on: node, run: [CONFIG, REWRITE] }
  - advice: |
      In containers or behind NAT set the address at which clients reach it instead:
        redis-cli -u redis://{node} CONFIG SET cluster-announce-ip VALUE
      If replicas then can't find their master, CLUSTER REPLICATE with the same id makes them retry.
tests:
  - name: nothing answers there
    given:
      address_claim: [{ id: aa, node: "h:9001", address: "x:9001", own: 0, result: timed_out }]
      node: [{ node: "h:9001", id: aa, state: answered }]
      config: [{ node: "h:9001", name: cluster-announce-ip, value: "10.255.255.1", origin: live }]
    expect: [{ node: "h:9001", claimed: "x:9001", announced: "10.255.255.1" }]
  - name: another node answers there
    given:
      address_claim: [{ id: aa, node: "h:9001", address: "h:9002", own: 0, result: other_node, answers_id: bb }]
      node: [{ node: "h:9001", id: aa, state: answered }]
      config: [{ node: "h:9001", name: cluster-announce-ip, value: "10.255.255.1", origin: live }]
    expect: [{ node: "h:9001", answers_id: bb }]
  - name: another way to the same node
    given:
      address_claim: [{ id: aa, node: "h:9001", address: "x:9001", own: 0, result: same_node, answers_id: aa }]
      node: [{ node: "h:9001", id: aa, state: answered }]
      config: [{ node: "h:9001", name: cluster-announce-ip, value: "10.255.255.1", origin: live }]
    expect: []
  - name: nothing is announced
    given:
      address_claim: [{ id: aa, node: "h:9001", address: "x:9001", own: 0, result: timed_out }]
      node: [{ node: "h:9001", id: aa, state: answered }]
      config: [{ node: "h:9001", name: cluster-announce-ip, value: "", origin: live }]
    expect: []
