title: A request is very large
severity: notice
basis: observation
key: [client, node, command]
subjects: { node: node, client: about }
parameters:
  bytes: { default: 1048576, unit: B, meaning: size at which a request is considered large }
sql: |
  SELECT c.client AS client, c.node AS node, c.command AS command, c.largest_request AS bytes, c.first_frame AS frame,
    c.calls AS calls
  FROM traffic_command AS c
  -- Skip RESTORE and RESTORE-ASKING, because a restore or a slot migration must send each key in a single request.
  WHERE c.largest_request >= :bytes AND c.command NOT IN ('RESTORE', 'RESTORE-ASKING')
message: "{client} sent {bytes:bytes} to {node:node} in a single {command} request"
impact: "Later requests on the connection wait for the transfer. A large write is also sent to every replica."
explain: |
  Large values are expensive to replicate: the master copies them into the buffer of each replica, and a value larger
  than repl-backlog-size or the replica's output buffer limit makes replicas resync. Migrating the slot of such a key
  blocks both nodes.
evidence:
  - source: "{client} to {node:node}"
    text: "{command}: the largest of {calls:plural(request)} has {bytes:bytes}, first {command} in frame {frame}"
falsepositives:
  - "RESTORE commands that migrate keys."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/optimization/latency/"
fix:
  - advice:
      - text: "Make the application send less in one request: split or compress large values, or store them elsewhere."
