title: A FAILOVER command is stuck, and writes are paused
severity: error
basis: observation
client_effect: requests_hang
key: [node]
subjects: { node: shard }
confirm: 2s
sql: |
  SELECT r.node AS node, r.failover_state AS state FROM replication AS r WHERE r.failover_state <> 'no-failover'
message: 'A FAILOVER command on {node:node} is stuck in the state "{state}"'
impact: "Writes are blocked until the failover completes or is aborted. CLIENT UNPAUSE does not help."
explain: |
  FAILOVER pauses all writes until the chosen replica has caught up and been promoted. Without TIMEOUT it waits
  indefinitely. The target may be lagging, frozen, or unreachable from the master.
explains: [clients/clients-paused, replication/master-down]
evidence:
  - { node: node, info: master_failover_state }
falsepositives:
  - "A failover that needs a few seconds."
references:
  - "https://redis.io/docs/latest/commands/failover/"
fix:
  - advice:
      - text: Abort the failover. Next time, use the TIMEOUT option of FAILOVER.
        run: FAILOVER ABORT
      - text: After aborting, check that the shard has only one master.
        on: node.shard
        run: ROLE
