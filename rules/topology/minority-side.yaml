title: This may be the minority side of a network partition
severity: critical
client_effect: cluster_down
applies: ">=3.0"
for: cluster
key: []
subjects: []
confirm: 2s
sql: |
  WITH owner AS (
    SELECT m.node AS node, COALESCE(n.state, 'timed_out') = 'refused' OR COALESCE(s.node, g.id) IS NOT NULL AS dead,
      m.answered = 0 AND COALESCE(s.node, g.id) IS NULL
        AND COALESCE(n.state, 'timed_out') NOT IN ('refused', 'unresponsive')
        AND (m.fail_votes + m.pfail_votes) * 2 > m.observers AS silent
    FROM member AS m
    LEFT JOIN node AS n ON n.node = m.node
    LEFT JOIN stopped_server AS s ON s.node = m.node AND s.pid IS NOT NULL
    -- Its pod has come back as another node.
    LEFT JOIN ghost_member AS g ON g.id = m.id AND g.new_id IS NOT NULL AND n.state = 'unreachable'
    WHERE m.slot_count > 0
    ORDER BY m.node
  )
  SELECT COUNT(*) AS owners, SUM(o.silent) AS silent, GROUP_CONCAT(CASE WHEN o.silent THEN o.node END, ' ') AS nodes,
    IIF((SELECT MAX(i.messages_received) FROM cluster_info AS i) = 0, 'new_addresses', 'partition') AS why,
    (SELECT 'pasted' FROM node AS p WHERE p.origin = 'pasted') AS "case"
  FROM owner AS o
  HAVING COUNT(*) >= 3 AND COUNT(*) - SUM(o.silent) - SUM(o.dead) < COUNT(*) / 2 + 1
    AND COUNT(*) - SUM(o.dead) >= COUNT(*) / 2 + 1
message: "{silent} of {owners} masters are unreachable from here and from the nodes that answer: {why}"
impact: "this side serves nothing until the network is back; a takeover here would give the same slots two masters"
words:
  why:
    new_addresses: >-
      no node has been heard since the restart, so all probably have new addresses; otherwise this is a partition
    partition: "they may serve clients on the other side of a partition"
explain: |
  Nodes on the minority side of a partition suspect all others, stop serving after cluster-node-timeout, and can't elect
  a master. The majority side replaces the masters that it lost and continues. Seen from the minority side both cases
  look alike: the others are dead, or cut off. A machine that refuses connections is up, but its server is not. A silent
  machine may be on the other side.
  By hand: try the silent addresses from another machine.
symptom_of: [connections]
breaks: [replication, election, service]
explains: [topology/node-unresponsive, topology/shard-down, network/partition]
evidence:
  - { source: rcdoctor, text: "no answer from {nodes}" }
falsepositives:
  - "The machines of these masters are really down: then start them, or prove it from another machine."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/"
fix:
  - advice: |
      Check from a machine that reaches {nodes}:
        rcdoctor scan HOST:PORT
      If the nodes have new addresses, they never find each other by themselves. Name them all:
        rcdoctor fix HOST:PORT HOST:PORT …
      If they are serving there, restore the network between the two sides; the nodes here rejoin automatically. Never
      use CLUSTER FAILOVER TAKEOVER here meanwhile: only once you know that those machines are down for good.
cases:
  pasted:
    title: A node reaches only a minority of the masters
    message: >-
      {silent} of {owners} masters do not answer the node that gave this view: they are down, it is cut off by the
      network or a firewall, or the nodes have new addresses since a restart
    impact: "this node answers CLUSTERDOWN; a takeover here could give the same slots two masters"
    evidence: [{ source: CLUSTER NODES, text: "fail or fail? for {nodes}" }]
    fix:
      - advice: |
          Check whether the masters still have these addresses: {nodes}. If all have new ones, as pods do after a
          restart, they never find each other by themselves. Name them all:
            rcdoctor fix HOST:PORT HOST:PORT …
          Otherwise check that they run, and that their bus ports (the client port plus 10000) can be reached.
tests:
  - name: a pasted view in which all masters are suspected
    given:
      member:
        - { node: "h:9001", slot_count: 5461, answered: 0, observers: 1, fail_votes: 0, pfail_votes: 1 }
        - { node: "h:9002", slot_count: 5461, answered: 0, observers: 1, fail_votes: 0, pfail_votes: 1 }
        - { node: "h:9003", slot_count: 5462, answered: 0, observers: 1, fail_votes: 0, pfail_votes: 1 }
      node: [{ node: "h:9004", state: answered, origin: pasted }]
    expect: [{ case: pasted, silent: 3 }]
  - name: two of three masters are silent
    given:
      member:
        - { node: "h:9001", slot_count: 5461, answered: 0, observers: 4, fail_votes: 0, pfail_votes: 4 }
        - { node: "h:9002", slot_count: 5461, answered: 0, observers: 4, fail_votes: 0, pfail_votes: 4 }
        - { node: "h:9003", slot_count: 5462, answered: 1, observers: 3, fail_votes: 0, pfail_votes: 0 }
      node:
        - { node: "h:9001", state: timed_out }
        - { node: "h:9002", state: unreachable }
        - { node: "h:9003", state: answered }
    expect: [{ owners: 3, silent: 2, nodes: "h:9001 h:9002", case: null }]
  - name: one is dead for sure, and with the silent one there would be a majority
    given:
      member:
        - { node: "h:9001", slot_count: 5461, answered: 0, observers: 4, fail_votes: 0, pfail_votes: 4 }
        - { node: "h:9002", slot_count: 5461, answered: 0, observers: 4, fail_votes: 0, pfail_votes: 4 }
        - { node: "h:9003", slot_count: 5462, answered: 1, observers: 3, fail_votes: 0, pfail_votes: 0 }
      node:
        - { node: "h:9001", state: timed_out }
        - { node: "h:9002", state: refused }
        - { node: "h:9003", state: answered }
    expect: [{ owners: 3, silent: 1, nodes: "h:9001" }]
  - name: both are dead for sure, which is another finding
    given:
      member:
        - { node: "h:9001", slot_count: 5461, answered: 0, observers: 4, fail_votes: 0, pfail_votes: 4 }
        - { node: "h:9002", slot_count: 5461, answered: 0, observers: 4, fail_votes: 0, pfail_votes: 4 }
        - { node: "h:9003", slot_count: 5462, answered: 1, observers: 3, fail_votes: 0, pfail_votes: 0 }
      node:
        - { node: "h:9001", state: refused }
        - { node: "h:9002", state: refused }
        - { node: "h:9003", state: answered }
    expect: []
  - name: silent only for rcdoctor
    given:
      member:
        - { node: "h:9001", slot_count: 5461, answered: 0, observers: 4, fail_votes: 0, pfail_votes: 0 }
        - { node: "h:9002", slot_count: 5461, answered: 0, observers: 4, fail_votes: 0, pfail_votes: 0 }
        - { node: "h:9003", slot_count: 5462, answered: 1, observers: 4, fail_votes: 0, pfail_votes: 0 }
      node:
        - { node: "h:9001", state: timed_out }
        - { node: "h:9002", state: timed_out }
        - { node: "h:9003", state: answered }
    expect: []
  - name: one of three is silent, which the others can replace
    given:
      member:
        - { node: "h:9001", slot_count: 5461, answered: 0, observers: 4, fail_votes: 4, pfail_votes: 0 }
        - { node: "h:9002", slot_count: 5461, answered: 1, observers: 4, fail_votes: 0, pfail_votes: 0 }
        - { node: "h:9003", slot_count: 5462, answered: 1, observers: 4, fail_votes: 0, pfail_votes: 0 }
      node:
        - { node: "h:9001", state: timed_out }
        - { node: "h:9002", state: answered }
        - { node: "h:9003", state: answered }
    expect: []
  - name: the pods of two masters have come back empty
    given:
      member:
        - { id: "1", node: "a:1", slot_count: 1, answered: 1, observers: 1, fail_votes: 0, pfail_votes: 0 }
        - { id: "2", node: "b:1", slot_count: 1, answered: 0, observers: 1, fail_votes: 0, pfail_votes: 1 }
        - { id: "3", node: "c:1", slot_count: 1, answered: 0, observers: 1, fail_votes: 0, pfail_votes: 1 }
      node:
        - { node: "a:1", state: answered }
        - { node: "b:1", state: unreachable }
        - { node: "c:1", state: unreachable }
      ghost_member: [{ id: "2", new_id: "4" }, { id: "3", new_id: "5" }]
    expect: []
  - name: ids without an address, or whose address answers, may run on the other side
    given:
      member:
        - { id: "1", node: "a:1", slot_count: 1, answered: 1, observers: 1, fail_votes: 0, pfail_votes: 0 }
        - { id: "2", node: "b:1", slot_count: 1, answered: 0, observers: 1, fail_votes: 0, pfail_votes: 1 }
        - { id: "3", node: "c:1", slot_count: 1, answered: 0, observers: 1, fail_votes: 0, pfail_votes: 1 }
      node: [{ node: "b:1", state: unreachable }, { node: "c:1", state: answered }]
      ghost_member: [{ id: "2" }, { id: "3", new_id: "5" }]
    expect: [{ silent: 2 }]
