title: A reply is very large
severity: warning
basis: observation
key: [client, node, command]
subjects: { node: node, client: about }
parameters:
  bytes: { default: 1048576, unit: B, meaning: size at which a reply is considered large }
sql: |
  SELECT c.client AS client, c.node AS node, c.command AS command, c.largest_reply AS bytes,
    c.largest_reply_frame AS frame, c.calls AS calls
  FROM traffic_command AS c
  WHERE c.largest_reply >= :bytes
message: "{node:node} sent a reply of {bytes:bytes} to a single {command} from {client}"
impact: Other clients wait while the node builds the reply. The reply stays in memory until the client has read it.
explain: |
  A reply of this size comes from a huge value, or from a command that returns all elements at once (LRANGE 0 -1,
  SMEMBERS, HGETALL, KEYS). The reply counts against client-output-buffer-limit and saturates the link between the
  client and the node. The command itself is also slow.
may_cause: [traffic/slow-reader]
evidence:
  - { source: "{client} to {node:node}", text: "{command}: {bytes:bytes} in the reply that begins in frame {frame}" }
falsepositives:
  - "A client that occasionally copies data on purpose."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/optimization/latency/"
fix:
  - advice:
      - text: Use SCAN instead of KEYS in the application.
        if: command = KEYS
      - text: Find the large keys. Read them in batches, or split them into several keys.
        if: not command = KEYS
        rcdoctor: keys {node}
