title: The cluster marked a node as failed
severity: error
basis: observation
key: [subject]
subjects: { subject: node, reporter: about }
sql: |
  SELECT e.subject AS subject, MIN(e.node) AS reporter, MIN(e.at) AS at, MIN(e.frame) AS frame, MIN(e.stream) AS stream,
    (SELECT MAX(h.frame) FROM traffic_event AS h WHERE h.kind = 'last_heard' AND h.node = e.subject) AS last_frame,
    IIF(e.subject IN (SELECT b.node FROM traffic_event AS b WHERE b.kind = 'back'), 'back', 'gone') AS afterwards,
    (SELECT MAX(b.frame) FROM traffic_event AS b WHERE b.kind = 'back' AND b.node = e.subject) AS back_frame,
    e.subject IN (SELECT b.node FROM traffic_event AS b WHERE b.kind = 'back') AND MAX(e.frame) < (SELECT MAX(b.frame)
      FROM traffic_event AS b WHERE b.kind = 'back' AND b.node = e.subject) AS is_over
  FROM traffic_event AS e
  WHERE e.kind = 'fail' AND e.subject IS NOT NULL
  GROUP BY e.subject
message: "{reporter:node} marked {subject:node} as FAIL. {afterwards}"
impact: >-
  The slots of a failed master are unavailable until a replica is promoted. A failed replica can't replace its master.
words:
  afterwards:
    back: "The failed node later recovered"
    gone: "The capture does not show the failed node recovering"
explain: |
  The majority of the masters received no pong from the node within the node timeout, and one of them broadcast FAIL.
  The preceding timeline shows why: SYNs that are refused (the process is not running), SYNs without a response (the
  host or network is down), or nothing at all (the process was frozen, but the kernel still accepted connections).
symptom_of: [bus]
breaks: [replication, agreement, slot_owners]
explains: [traffic/pfail, traffic/bus-port-refused, traffic/failover, network/unreachable-from-here, traffic/bus-slow]
may_cause: [routing]
evidence:
  - { source: "{reporter:node}, {at}", text: "FAIL {subject}: frame {frame}, tcp.stream eq {stream}" }
  - { source: "{subject:node}", text: "last bus message: frame {last_frame}" }
falsepositives:
  - "A failover test."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/"
fix:
  - advice:
      - text: Look for a crash, a restart or a long stall before {at:time} in the log of the failed node. If the node
          kept running, check the network between its host and the other nodes.
        on: subject
        server: log
      - text: Check whether the node is still down.
        if: afterwards = gone
        rcdoctor: scan {reporter}
