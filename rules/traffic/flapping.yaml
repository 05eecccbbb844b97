title: A node is repeatedly suspected and cleared
severity: error
applies: ">=3.0"
key: [subject]
subjects: [subject]
sql: |
  SELECT w.subject AS subject, COUNT(*) AS times, MIN(w.frame) AS first_frame, MAX(w.frame) AS last_frame,
    CAST(MAX(w.seconds) - MIN(w.seconds) AS INTEGER) AS seconds
  FROM (
    SELECT e.subject AS subject, e.frame AS frame, e.seconds AS seconds FROM traffic_event AS e WHERE e.kind = 'fail'
    UNION ALL
    SELECT e.subject, e.frame, e.seconds FROM traffic_event AS e
    WHERE e.kind = 'pfail_withdrawn'
      AND NOT EXISTS (
        -- The same withdrawal, told by several.
        SELECT 1 FROM traffic_event AS o
        WHERE o.kind = 'pfail_withdrawn' AND o.subject = e.subject AND o.seconds < e.seconds AND o.seconds > e.seconds - 1.0
      )
  ) AS w
  GROUP BY w.subject
  HAVING COUNT(*) >= 3 AND MAX(w.seconds) - MIN(w.seconds) >= 2.0
message: "{subject:node} dropped out and came back {times:plural(time)} in {seconds:duration}: frames {first_frame} to {last_frame}"
impact: "each time a failover may begin; clients keep losing connections and slot maps"
explain: |
  A node that alternates between suspected and healthy stalls now and then (long pauses, too little CPU time, swap), or the
  network between it and the others loses packets in bursts, or the node timeout is too short for its workload.
explains:
  - traffic/lonely-suspicion
  - traffic/bus-slow
  - traffic/cluster-state-down
  - traffic/clusterdown
  - traffic/pfail
  - traffic/node-failed
  - traffic/failover
evidence:
  - { source: "{subject:node}", text: "suspicions withdrawn and failures: {times} from frame {first_frame} to {last_frame}" }
falsepositives:
  - "A planned restart or two."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/"
fix:
  - advice: |
      Look for what stalls it (LATENCY LATEST, dmesg, steal time of the machine); a longer cluster-node-timeout hides short pauses:
        redis-cli -u redis://{subject} LATENCY LATEST
tests:
  - name: three times
    given:
      traffic_event:
        - { kind: pfail_withdrawn, node: a, subject: "10.0.0.2:7001", frame: 10, seconds: 1.0 }
        - { kind: pfail_withdrawn, node: b, subject: "10.0.0.2:7001", frame: 11, seconds: 1.2 }
        - { kind: pfail_withdrawn, node: a, subject: "10.0.0.2:7001", frame: 20, seconds: 4.0 }
        - { kind: fail, node: a, subject: "10.0.0.2:7001", frame: 30, seconds: 8.0 }
    expect: [{ subject: "10.0.0.2:7001", times: 3, seconds: 7, first_frame: 10, last_frame: 30 }]
  - name: twice, one withdrawal told by many, several nodes
    given:
      traffic_event:
        - { kind: pfail_withdrawn, node: a, subject: "10.0.0.2:7001", frame: 10, seconds: 1.0 }
        - { kind: pfail_withdrawn, node: b, subject: "10.0.0.2:7001", frame: 11, seconds: 1.5 }
        - { kind: pfail_withdrawn, node: c, subject: "10.0.0.2:7001", frame: 12, seconds: 1.8 }
        - { kind: fail, node: a, subject: "10.0.0.2:7001", frame: 30, seconds: 8.0 }
        - { kind: fail, node: a, subject: "10.0.0.3:7001", frame: 30, seconds: 8.0 }
        - { kind: pfail, node: a, subject: "10.0.0.2:7001", frame: 30, seconds: 9.0 }
        - { kind: pfail, node: a, subject: "10.0.0.2:7001", frame: 40, seconds: 12.0 }
    expect: []
