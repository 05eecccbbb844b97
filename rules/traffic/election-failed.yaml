title: A replica asked for votes and did not become master
severity: error
applies: ">=3.0"
key: [node]
subjects: [node]
parameters:
  seconds: { default: 2, unit: "s", meaning: "time that a capture must show after the last request" }
sql: |
  SELECT e.node AS node, COUNT(DISTINCT e.epoch) AS elections, MAX(e.epoch) AS epoch, MIN(e.frame) AS first_frame,
    (
      SELECT COUNT(*) FROM traffic_event AS v
      WHERE v.kind = 'vote' AND v.epoch IN (SELECT o.epoch FROM traffic_event AS o WHERE o.kind = 'election' AND o.node = e.node)
    ) AS votes,
    (SELECT COUNT(*) FROM bus_node AS b WHERE b.role = 'master' AND b.slot_count > 0) AS masters
  FROM traffic_event AS e
  WHERE e.kind IN ('election', 'manual_failover')
    AND NOT EXISTS (SELECT 1 FROM traffic_event AS p WHERE p.kind = 'promoted' AND p.node = e.node AND p.frame > e.frame)
  GROUP BY e.node
  HAVING MIN(e.seconds) + :seconds <= (SELECT MAX(n.last_s) FROM bus_node AS n)
message: "{node:node} asked for votes {elections:plural(time)} without success, last for epoch {epoch}: {votes:plural(vote was|votes were)} seen, first request in frame {first_frame}"
impact: "its slots stay down"
explain: |
  A replica needs the votes of more than half of all masters with slots, including those that are gone. Too few masters alive, a master
  that voted for somebody else in this epoch, a replica whose data is too old (cluster-replica-validity-factor), or a bus that
  does not carry its request: then it waits and retries with a new epoch.
explains:
  - traffic/cluster-state-down
  - traffic/clusterdown
evidence:
  - { source: "{node:node}", text: "FAILOVER_AUTH_REQUEST: first in frame {first_frame}; {votes:plural(vote)}, {masters:plural(master)} with slots heard" }
falsepositives:
  - "A capture that ends right after the request."
  - "An election that another replica of the same master won."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/"
fix:
  - advice: |
      Bring enough masters back; if you can't, the slots can be taken without votes, and writes may be lost:
        redis-cli -u redis://{node} CLUSTER FAILOVER TAKEOVER
tests:
  - name: two of three masters are dead
    given:
      traffic_event:
        - { kind: election, node: "10.0.0.4:7001", epoch: 7, frame: 10, seconds: 3.0 }
        - { kind: election, node: "10.0.0.4:7001", epoch: 8, frame: 50, seconds: 6.0 }
        - { kind: vote, node: "10.0.0.1:7001", epoch: 7, frame: 11, seconds: 3.0 }
        - { kind: vote, node: "10.0.0.1:7001", epoch: 5, frame: 2, seconds: 1.0 }
      bus_node: [{ node: "10.0.0.1:7001", role: master, slot_count: 5461, last_s: 9.0 }, { node: "10.0.0.4:7001", role: replica, slot_count: 0, last_s: 8.0 }, { node: "10.0.0.9:7001", role: master, slot_count: 0, last_s: 8.0 }]
    expect: [{ node: "10.0.0.4:7001", elections: 2, epoch: 8, votes: 1, masters: 1, first_frame: 10 }]
  - name: won, and one that came too late to tell
    given:
      traffic_event:
        - { kind: election, node: "10.0.0.4:7001", epoch: 7, frame: 10, seconds: 3.0 }
        - { kind: promoted, node: "10.0.0.4:7001", epoch: 7, frame: 12, seconds: 3.1 }
        - { kind: election, node: "10.0.0.5:7001", epoch: 8, frame: 50, seconds: 7.5 }
      bus_node: [{ node: "10.0.0.1:7001", role: master, slot_count: 5461, last_s: 9.0 }]
    expect: []
  - name: it was master before and asks again
    given:
      traffic_event:
        - { kind: promoted, node: "10.0.0.4:7001", epoch: 5, frame: 2, seconds: 0.1 }
        - { kind: manual_failover, node: "10.0.0.4:7001", epoch: 7, frame: 10, seconds: 3.0 }
      bus_node: [{ node: "10.0.0.1:7001", role: master, slot_count: 5461, last_s: 9.0 }]
    expect: [{ node: "10.0.0.4:7001", elections: 1 }]
