title: A client is running MONITOR on a node
severity: warning
basis: observation
key: [node]
subjects: [node]
sql: |
  SELECT c.node AS node, COUNT(*) AS monitors, MAX(c.age_seconds) AS age_seconds, MIN(c.host) AS client_host,
    MAX(COALESCE(c.output_bytes, 0)) AS waiting_bytes, MIN(c.client_id) AS client_id
  FROM client AS c
  WHERE c.kind = 'monitor' AND COALESCE(c.own, 0) = 0
  GROUP BY c.node
message: >-
  {monitors:plural(client is|clients are)} running MONITOR on {node:node} (from {client_host}, connected
  {age_seconds:duration} ago)
impact: >-
  MONITOR can reduce throughput by half or more. Output that the client has not read accumulates in the node's memory.
explain: |
  MONITOR shows all commands of all clients, with keys, values and arguments. It is meant to run for a few seconds. If
  left running in a terminal or an exporter, it costs more than the commands themselves, and exposes user data. To check
  manually, look for flag O in CLIENT LIST.
breaks: [speed]
evidence:
  - source: "{node:node} CLIENT LIST"
    text: "id={client_id} addr={client_host} flags=O, {waiting_bytes:bytes} pending"
falsepositives:
  - "A short debugging session that is in progress."
references:
  - "https://redis.io/docs/latest/commands/monitor/"
fix:
  - advice:
      - text: Disconnect the client, and stop its process if it reconnects. Use the slow log or a packet capture instead
          of MONITOR.
        run: CLIENT KILL ID {client_id}
