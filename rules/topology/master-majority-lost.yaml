title: Most masters are gone, so no replica can be elected
severity: critical
applies: ">=3.0"
for: cluster
key: []
subjects: []
confirm: 2s
sql: |
  WITH owner AS (
    SELECT m.node AS node,
      -- A machine that answers without its server. Silence may be a split network: that is minority-side.
      COALESCE(n.state = 'refused' OR s.node IS NOT NULL OR (n.state = 'unresponsive' AND (m.fail_votes + m.pfail_votes) * 2 > m.observers), 0) AS gone
    FROM member AS m
    LEFT JOIN node AS n ON n.node = m.node
    LEFT JOIN stopped_server AS s ON s.node = m.node AND s.pid IS NOT NULL
    WHERE m.role = 'master' AND m.slot_count > 0
  )
  SELECT COUNT(*) AS owners, SUM(o.gone) AS lost, COUNT(*) / 2 + 1 AS needed,
    GROUP_CONCAT(CASE WHEN o.gone THEN o.node END, ' ') AS nodes
  FROM owner AS o
  -- One or two owners can never outvote a failed one: that is failover-blocked-few-voters.
  HAVING COUNT(*) >= 3 AND COUNT(*) - SUM(o.gone) < COUNT(*) / 2 + 1
message: "{lost} of {owners} masters are gone, {needed} must be alive to replace one"
impact: "no failover can happen and no node is even marked fail; the slots of the lost masters stay down until masters come back"
explain: |
  A master is marked fail, and its replica elected, only with the votes of more than half of the masters that own slots. Here
  fewer are left. The survivors suspect the others (fail?) and wait, however many good replicas there are.
  Masters without slots have no vote and do not count. A majority on one machine or in one zone is lost as a whole: this is
  why masters are spread over three or more.
  By hand: CLUSTER NODES on a survivor shows several masters with fail? and none with fail, and CLUSTER INFO shows a large
  cluster_slots_pfail.
explains:
  - topology/node-down
  - topology/machine-unreachable
  - topology/node-unresponsive
  - topology/shard-down
  - topology/failover-stuck
  - topology/orphaned-master
  - replication/replication-link-down
  - clients/clusterdown-errors
evidence:
  - { source: "CLUSTER NODES of those that answer", text: "gone, and owners of slots: {nodes}" }
falsepositives:
  - "The masters are silent rather than gone: that is minority-side."
  - "Masters that refuse the password or are busy are alive."
references:
  - "bitnami/charts#15698"
  - "redis/redis#6424"
  - "https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/"
fix:
  - title: "promote the newest replica of each lost master, without a vote"
    risk: destructive
    procedure: promote-replica
  - advice: |
      Start the lost masters again with their old folders ({nodes}). As soon as {needed} of them are back, failovers resume
      automatically.
      If they are gone for good and no other part of the cluster is alive anywhere, promote one replica of each lost master without
      a vote, which may lose the newest writes:
        redis-cli -u redis://REPLICA CLUSTER FAILOVER TAKEOVER
      Never do this while the other side of a network partition may still be serving clients.
tests:
  - name: two of three are gone, the survivor only suspects them
    given:
      member:
        - { node: "h:9001", role: master, slot_count: 5461, answered: 0, observers: 4, fail_votes: 0, pfail_votes: 4 }
        - { node: "h:9002", role: master, slot_count: 5461, answered: 0, observers: 4, fail_votes: 0, pfail_votes: 4 }
        - { node: "h:9003", role: master, slot_count: 5462, answered: 1, observers: 3, fail_votes: 0, pfail_votes: 0 }
      node:
        - { node: "h:9001", state: unresponsive }
        - { node: "h:9002", state: refused }
    expect: [{ owners: 3, lost: 2, needed: 2, nodes: "h:9001 h:9002" }]
  - name: one of three is gone, which the others can replace
    given:
      member:
        - { node: "h:9001", role: master, slot_count: 5461, answered: 0, observers: 4, fail_votes: 4, pfail_votes: 0 }
        - { node: "h:9002", role: master, slot_count: 5461, answered: 1, observers: 4, fail_votes: 0, pfail_votes: 0 }
        - { node: "h:9003", role: master, slot_count: 5462, answered: 1, observers: 4, fail_votes: 0, pfail_votes: 0 }
    expect: []
  - name: masters without slots have no vote
    given:
      member:
        - { node: "h:9001", role: master, slot_count: 0, answered: 0, observers: 4, fail_votes: 4, pfail_votes: 0 }
        - { node: "h:9002", role: master, slot_count: 0, answered: 0, observers: 4, fail_votes: 4, pfail_votes: 0 }
        - { node: "h:9003", role: master, slot_count: 9, answered: 1, observers: 4, fail_votes: 0, pfail_votes: 0 }
    expect: []
  - name: silent machines may serve clients on the other side of a split
    given:
      member:
        - { node: "h:9001", role: master, slot_count: 5461, answered: 0, observers: 4, fail_votes: 0, pfail_votes: 4 }
        - { node: "h:9002", role: master, slot_count: 5461, answered: 0, observers: 4, fail_votes: 0, pfail_votes: 4 }
        - { node: "h:9003", role: master, slot_count: 5462, answered: 1, observers: 3, fail_votes: 0, pfail_votes: 0 }
      node:
        - { node: "h:9001", state: timed_out }
        - { node: "h:9002", state: refused }
    expect: []
  - name: a frozen server that the others still hear is not gone
    given:
      member:
        - { node: "h:9001", role: master, slot_count: 5461, answered: 0, observers: 4, fail_votes: 0, pfail_votes: 2 }
        - { node: "h:9002", role: master, slot_count: 5461, answered: 0, observers: 4, fail_votes: 0, pfail_votes: 4 }
        - { node: "h:9003", role: master, slot_count: 5462, answered: 1, observers: 3, fail_votes: 0, pfail_votes: 0 }
      node:
        - { node: "h:9001", state: unresponsive }
        - { node: "h:9002", state: refused }
    expect: []
  - name: out of reach for rcdoctor alone
    given:
      member:
        - { node: "h:9001", role: master, slot_count: 9, answered: 0, observers: 4, fail_votes: 0, pfail_votes: 1 }
        - { node: "h:9002", role: master, slot_count: 9, answered: 0, observers: 4, fail_votes: 0, pfail_votes: 0 }
        - { node: "h:9003", role: master, slot_count: 9, answered: 1, observers: 4, fail_votes: 0, pfail_votes: 0 }
      node: [{ node: "h:9001", state: timed_out }]
    expect: []
