title: Most masters are gone, so nothing can be decided
severity: critical
applies: ">=3.0"
key: [scope]
subjects: []
parameters:
  seconds: { default: 3, unit: "s", meaning: "silence of a master from which it counts as gone" }
sql: |
  WITH ending AS (SELECT MAX(n.last_s) AS s FROM bus_node AS n),
  master AS (
    SELECT b.node AS node, e.s - b.last_s >= :seconds AS gone, b.last_frame AS frame, b.last_at AS at
    FROM bus_node AS b JOIN ending AS e
    WHERE b.role = 'master' AND b.slot_count > 0
      -- One that was replaced no longer counts.
      AND NOT EXISTS (SELECT 1 FROM bus_node AS o WHERE o.slots = b.slots AND o.config_epoch > b.config_epoch)
  )
  SELECT 'cluster' AS scope, SUM(m.gone) + c.unheard AS lost, COUNT(*) + c.unheard AS masters, COALESCE(GROUP_CONCAT(CASE WHEN m.gone THEN m.node END, ', '), 'not heard at all') AS nodes,
    MIN(CASE WHEN m.gone THEN m.frame END) AS frame, MIN(CASE WHEN m.gone THEN m.at END) AS at
  FROM master AS m JOIN bus_coverage AS c
  -- Those that are left say so.
  WHERE EXISTS (SELECT 1 FROM bus_node AS n JOIN ending AS e WHERE n.cluster_down = 1 AND e.s - n.last_s < :seconds)
  HAVING (SUM(m.gone) + c.unheard) * 2 >= COUNT(*) + c.unheard AND SUM(m.gone) + c.unheard >= 2
message: "{lost} of {masters} masters are gone ({nodes}): without a majority no node is declared failed and no replica takes over"
impact: "the whole cluster refuses requests until enough masters are back"
explain: |
  More than half of the masters with slots must agree that a node has failed, and must vote for the replica that takes over. Where half or more are gone at the
  same time (one machine with several masters, a rack, a network partition), nothing recovers automatically.
explains:
  - traffic/cluster-state-down
  - traffic/clusterdown
  - traffic/slots-uncovered
  - traffic/pfail
  - traffic/lonely-suspicion
  - traffic/node-failed
  - traffic/no-candidate
  - traffic/election-failed
  - traffic/host-unreachable
  - traffic/server-gone
  - traffic/connect-refused
  - traffic/connect-unanswered
  - traffic/bus-port-blocked
  - traffic/bus-port-refused
  - traffic/dead-peer
  - traffic/half-open-link
  - traffic/replica-silent
  - traffic/server-stall
  - traffic/moved-to-unreachable
evidence:
  - { source: "the cluster bus, {at}", text: "not heard any more: {nodes}, the first after frame {frame}" }
falsepositives:
  - "One master of three: the others decide."
  - "A capture that ends at the same moment."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/"
fix:
  - advice: |
      Bring the lost masters back; that fixes it. If their machines are gone for good, their replicas can take over without votes, and writes may be lost:
        CLUSTER FAILOVER TAKEOVER    on one replica of each
      Then keep masters on separate machines.
tests:
  - name: two of three
    given:
      bus_node:
        - { node: "10.0.0.1:7001", role: master, slot_count: 5000, last_s: 3.0, last_frame: 40 }
        - { node: "10.0.0.2:7001", role: master, slot_count: 5000, last_s: 3.1, last_frame: 41 }
        - { node: "10.0.0.3:7001", role: master, slot_count: 5000, last_s: 12.0, last_frame: 90, cluster_down: 1 }
        - { node: "10.0.0.4:7001", role: replica, last_s: 12.0, last_frame: 91, cluster_down: 1 }
      bus_coverage: [{ missing: "", missing_count: 0, masters: 3, unheard: 0 }]
    expect: [{ lost: 2, masters: 3, nodes: "10.0.0.1:7001, 10.0.0.2:7001", frame: 40 }]
  - name: two that were gone before the capture began
    given:
      bus_node: [{ node: "10.0.0.3:7001", role: master, slot_count: 5000, last_s: 12.0, last_frame: 90, cluster_down: 1 }]
      bus_coverage: [{ missing: "", missing_count: 0, masters: 1, unheard: 2 }]
    expect: [{ lost: 2, masters: 3 }]
  - name: one of three
    given:
      bus_node:
        - { node: "10.0.0.1:7001", role: master, slot_count: 5000, last_s: 3.0, last_frame: 40 }
        - { node: "10.0.0.2:7001", role: master, slot_count: 5000, last_s: 12.0, last_frame: 89, cluster_down: 1 }
        - { node: "10.0.0.3:7001", role: master, slot_count: 5000, last_s: 12.0, last_frame: 90, cluster_down: 1 }
      bus_coverage: [{ missing: "", missing_count: 0, masters: 3, unheard: 0 }]
    expect: []
  - name: a capture on one machine, all is well
    given:
      bus_node: [{ node: "10.0.0.3:7001", role: master, slot_count: 5000, last_s: 12.0, last_frame: 90, cluster_down: 0 }]
      bus_coverage: [{ missing: "", missing_count: 0, masters: 1, unheard: 2 }]
    expect: []
