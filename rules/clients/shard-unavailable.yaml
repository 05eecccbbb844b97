title: A master does not serve its clients
severity: critical
basis: observation
client_effect: requests_fail
key: [master]
subjects: [master]
confirm: 3s
fallback: true
sql: |
  SELECT c.master AS master, c.slots AS slots, c.reason AS reason, c.reason AS state,
    IIF(c.master IS NULL, 'slots_down', NULL) AS client_effect
  FROM client_impact AS c
  JOIN run AS r ON r.kind = 'live'
  -- Leave CLUSTERDOWN to the rule topology/cluster-down, which also covers nodes without slots.
  WHERE c.reason <> 'cluster_down'
message: "{state}"
impact: "Writes fail or block. Reads fail too if no master is running and responding."
words:
  state:
    unassigned: "No master owns the slots {slots}"
    down: "The master {master:node} is down or unreachable"
    unresponsive: "The master {master:node} accepts connections, but does not reply"
    loading: "The master {master:node} rejects requests while it loads its dataset"
    busy: "The master {master:node} rejects requests with BUSY"
    not_master: "{master:node} is treated as the master, but is a replica"
    paused: "The master {master:node} has paused writes"
    save_failed: "The master {master:node} rejects writes with MISCONF"
    too_few_replicas: "The master {master:node} rejects writes with NOREPLICAS"
    out_of_memory: "The master {master:node} rejects writes with OOM"
explain: |
  rcdoctor determines from the state of the nodes which slots and replication groups can be read and written. This rule
  reports an outage if no other rule has found an error, so that a scan never exits with status 0 during an outage.
  To see the state of every shard: rcdoctor query "SELECT * FROM client_impact".
symptom: true
symptom_of: [responses]
evidence:
  - { source: "table client_impact", text: "reason: {reason}" }
falsepositives:
  - "The master is being restarted, and the outage is planned."
references: ["https://redis.io/docs/latest/commands/info/"]
fix:
  - advice:
      - text: Wait until the master has loaded its dataset, then scan again.
        if: reason = loading
      - text: Find the cause in the facts that the report lists for this problem, or in the logs of the servers.
        if: not reason = loading
