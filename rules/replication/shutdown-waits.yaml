title: A server is waiting for its replicas before it shuts down
severity: error
basis: observation
client_effect: requests_hang
blocks: [promotion]
applies: ">=7.0"
key: [node]
subjects: { node: shard }
sql: |
  SELECT i.node AS node, (MAX(0, CAST(i.value AS INTEGER)) + 999) / 1000 AS seconds
  FROM info AS i WHERE i.field = 'shutdown_in_milliseconds'
message: "{node:node} is shutting down, and waits up to {seconds:number} s for its replicas to catch up"
impact: "Writes are blocked until the server exits. A replica that has not caught up by then lacks the latest writes."
explain: |
  After SHUTDOWN or SIGTERM, a server with a lagging replica pauses writes, and waits up to shutdown-timeout seconds for
  that replica. CLIENT UNPAUSE does not end this pause.
evidence:
  - { node: node, info: shutdown_in_milliseconds }
falsepositives:
  - "A planned shutdown, if the replicas catch up in time."
references:
  - "https://redis.io/docs/latest/commands/shutdown/"
fix:
  - advice:
      - text: Keep the replicas running, and find out which replica is lagging.
        run: INFO replication
      - text: If the server should keep running, cancel the shutdown. A supervisor that requested the shutdown may still
          kill the server.
        run: SHUTDOWN ABORT
        optional: true
