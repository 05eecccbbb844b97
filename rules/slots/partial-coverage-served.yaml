title: Slots are down, but the nodes report a healthy cluster
severity: error
client_effect: slots_down
key: []
subjects: []
confirm: 2s
sql: |
  SELECT COUNT(*) AS nodes, MIN(i.slots_ok) AS slots_ok, 16384 - MIN(i.slots_ok) AS missing, MIN(i.node) AS node
  FROM cluster_info AS i
  JOIN config AS c ON c.node = i.node AND c.origin = 'live' AND c.name = 'cluster-require-full-coverage'
  WHERE c.value = 'no' AND i.state = 'ok' AND i.slots_ok < 16384 AND i.size > 0 AND i.slots_pfail = 0
  HAVING COUNT(*) > 0
message: "{nodes:plural(node reports|nodes report)} cluster_state:ok, although only {slots_ok} of 16384 slots are
  served"
impact: "Requests for keys in {missing:plural(slot)} fail, but monitoring that checks only cluster_state does not detect
  the outage."
explain: |
  cluster-require-full-coverage no means that nodes keep serving their own slots while other slots are down. This is
  often desirable, because most of the data stays available. However, cluster_state remains ok even when slots are
  unavailable, so monitor cluster_slots_ok in CLUSTER INFO as well.
symptom: true
symptom_of: [slot_owners]
breaks: [saved_settings]
evidence:
  - { source: "{node:node} CLUSTER INFO", text: "cluster_state:ok, cluster_slots_ok:{slots_ok}" }
  - { node: node, config: cluster-require-full-coverage }
falsepositives:
  - "A failover is in progress, and the master of the slots is only marked PFAIL so far."
references: ["https://redis.io/docs/latest/operate/oss_and_stack/management/scaling/"]
fix:
  - advice:
      - text: Assign the slots that have no owner, or recover the shard that is down. Monitor cluster_slots_ok instead
          of cluster_state.
