title: A slot is being migrated to a node that is not ready
severity: notice
applies: ">=3.0"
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
tests:
  - name: the target has just joined
    given:
      open_slot: [{ node: "h:9007", slot: 42, direction: importing }]
      cluster_info: [{ node: "h:9007", state: fail, slots_assigned: 16384 }, { node: "h:9001", state: ok }]
    expect: [{ node: "h:9007", slots: 1, slot: 42 }]
  - name: the target is ready
    given:
      open_slot: [{ node: "h:9007", slot: 42, direction: importing }]
      cluster_info: [{ node: "h:9007", state: ok }, { node: "h:9001", state: ok }]
    expect: []
  - name: the whole cluster is down
    given:
      open_slot: [{ node: "h:9007", slot: 42, direction: importing }]
      cluster_info: [{ node: "h:9007", state: fail }, { node: "h:9001", state: fail }]
    expect: []
