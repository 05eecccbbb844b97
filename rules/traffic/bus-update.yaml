title: A node had an outdated slot map and was sent an update
severity: notice
key: [node, subject]
subjects: { node: node, subject: about }
sql: |
  SELECT e.node AS node, e.subject AS subject, COUNT(*) AS count, MIN(e.frame) AS frame, MAX(e.epoch) AS epoch,
    MIN(e.at) AS at, MAX(e.slots) AS slots
  FROM traffic_event AS e
  WHERE e.kind = 'update' AND e.subject IS NOT NULL
  GROUP BY e.node, e.subject
message: >-
  A node had an outdated slot map and was notified that {subject:node} now owns some of the slots (config epoch {epoch})
impact: "A single UPDATE message is harmless. Repeated UPDATE messages mean that the node is not correcting its slot
  map."
explain: |
  UPDATE is sent to a node whose message claims slots that belong to another node with a higher config epoch. The
  recipient is usually a former master that rejoins after a failover. It then becomes a replica of the new master.
symptom_of: [agreement]
evidence:
  - { source: "{node:node}, {at}", text: "UPDATE about {subject} with epoch {epoch}: frame {frame}" }
falsepositives:
  - "A former master that rejoins after a failover."
references: ["https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/"]
fix:
  - advice:
      - text: >-
          An outdated slot map is normal right after a failover. If there was no failover, check that all nodes now
          agree on the owner of the slots.
        rcdoctor: scan {subject}
