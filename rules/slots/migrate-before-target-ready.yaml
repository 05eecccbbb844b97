title: A slot is being migrated to a node that is not ready
severity: notice
key: [node]
subjects: [node]
confirm: 2s
sql: |
  SELECT o.node AS node, COUNT(*) AS slots, MIN(o.slot) AS slot, i.state AS state, i.slots_assigned AS slots_assigned
  FROM open_slot AS o
  JOIN cluster_info AS i ON i.node = o.node AND i.state = 'fail'
  WHERE o.direction = 'importing'
    AND EXISTS (SELECT 1 FROM cluster_info AS w WHERE w.state = 'ok')
  GROUP BY o.node
message: "{node:node} is importing {slots:plural(slot)} while it reports cluster_state:fail"
impact: "Clients that follow an ASK redirect to this node get CLUSTERDOWN."
explain: |
  A node that has just joined, or has just started, reports cluster_state:fail until it has been in contact with a
  majority of masters for a short time. If resharding starts immediately, clients are redirected to the node before it
  is ready.
  To check manually: CLUSTER INFO on the target.
evidence:
  - { source: "{node:node} CLUSTER INFO", text: "cluster_state:{state}, {slots_assigned} slots assigned" }
falsepositives:
  - "The entire cluster is down for a different reason."
references: ["redis/redis#3774"]
fix:
  - advice:
      - text: Wait until the target reports cluster_state:ok, then continue the migration.
        run: CLUSTER INFO
