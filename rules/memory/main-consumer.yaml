title: A measurement shows what uses the memory of a node
severity: warning
basis: observation
key: [node, case]
subjects: [node]
optional: [client]
sql: |
  WITH share AS (
    SELECT s.*, s.basis AS who, COALESCE(' `' || s.keys || '`', '') AS which_keys,
      COALESCE(s.pod || ', ', '') || COALESCE(s.client_name || ', ', '') || COALESCE(s.library || ', ', '')
        || COALESCE('user ' || NULLIF(s.user, 'default') || ', ', '') AS client_details,
      (p.window_ms + 500) / 1000 AS seconds, g.seconds_left,
      IIF(g.seconds_left BETWEEN 1 AND 86400, 'soon', NULL) AS time_left,
      m.limit_bytes > 0 AND m.used_bytes * 5 > m.limit_bytes * 4 OR g.per_minute * 20 > m.used_bytes AS runs_short,
      -- The scan read CLIENT LIST before the measurement.
      (SELECT SUM(c.output_bytes) FROM client AS c WHERE c.node = s.node AND c.host = s.client_host
        AND c.subscriptions > 0 AND c.output_bytes > 0) AS earlier
    FROM load_share AS s JOIN ping_series AS p ON p.node = s.node
    LEFT JOIN memory AS m ON m.node = s.node
    LEFT JOIN growth AS g ON g.node = s.node AND g.resource = 'memory'
    WHERE s.resource = 'memory'
  )
  SELECT s.*, s.percent AS share_percent, 'result' AS measurement, s.part AS "case",
    IIF(s.part = 'rest' OR s.percent < 25, 'notice', NULL) AS severity
  FROM share AS s
  WHERE s.part = 'buffers' AND s.amount >= IIF(s.percent >= 25, 4, 16) << 20
    OR s.part = 'keys' AND s.percent >= 40 AND s.runs_short
    OR s.part = 'rest' AND s.percent >= 60 AND s.amount >= 16 << 20 AND s.runs_short
  UNION ALL
  SELECT s.*, s.percent, 'result', 'subscriber', NULL FROM share AS s
  WHERE s.part = 'buffers' AND s.amount >= s.earlier + (64 << 10)
  ORDER BY amount DESC
message: "{node:node} uses {amount:bytes} for {part}"
impact: When the node reaches maxmemory, it evicts keys or rejects writes.
words:
  who:
    counted: ", from {client_host} ({client_details}counted)"
    sampled: ", probably from {client_host} ({client_details}sampled)"
  time_left: { soon: "; at this rate the limit will be reached in {seconds_left:duration}" }
explain: |
  rcdoctor why and rcdoctor watch sample the keys, group them by the pattern of their names, and read the buffers in
  CLIENT LIST. Keys are reported only if the node is near maxmemory, or if its memory grows by 5% per minute.
breaks: [memory]
evidence: [{ source: "{node:node} SCAN sample, CLIENT LIST", text: "{part}: {amount:bytes}" }]
falsepositives: ["A cache that is meant to be full, and holds one kind of key."]
references: ["https://redis.io/docs/latest/operate/oss_and_stack/management/optimization/memory-optimization/"]
fix:
  - advice:
      - text: Make the client read faster, or subscribe to fewer channels. To disconnect slow clients, set
          client-output-buffer-limit or maxmemory-clients.
        if: case = buffers
      - text: Make the client read faster, or subscribe to fewer channels. A client that exceeds
          client-output-buffer-limit is disconnected and loses its unread messages. To keep unread messages, use a
          stream.
        if: case = subscriber
      - text: Give these keys a shorter TTL, trim them, or raise maxmemory. To get their exact memory usage, scan all
          keys.
        if: case = keys
        rcdoctor: keys {node}
      - text: See which keys use the memory.
        if: case = rest
        rcdoctor: keys {node}
      - text: Measure again to see the names of the keys and clients.
        if: [has_keys, not keys]
        rcdoctor: why memory {node} --include-user-data
      - text: The server does not show which client is responsible. To find out, capture the traffic as root on the
          server's host.
        if: [case = keys, not client_host]
        rcdoctor: scan {node} --capture 10s --include-user-data
cases:
  buffers:
    message: >-
      {node:node} uses {amount:bytes} ({percent}% of its memory) for the buffers of one client{who}{time_left}
  subscriber:
    message: "{node:node} holds {amount:bytes} of unread messages for one subscriber{who}. The buffer is still growing"
  keys:
    message: >-
      {node:node} uses {percent}% of its memory for about {count:plural(key)} with the same name
      pattern{which_keys}{who}. Of these keys, {expiring_percent}% have a TTL{time_left}
  rest:
    message: "A sample of the keys does not account for {percent}% of the memory of {node:node}, so a few may be huge"
  growth:
    severity: notice
    basis: observation
    breaks: []
    sql: |
      SELECT g.node AS node, 'growth' AS "case", g.per_minute AS amount, g.seconds_left AS seconds_left,
        IIF(g.seconds_left BETWEEN 1 AND 86400, 'soon', NULL) AS time_left, 'result' AS measurement
      FROM growth AS g JOIN ping_series AS p ON p.node = g.node
      WHERE g.resource = 'memory' AND g.per_minute >= 16 << 20
        AND (g.per_minute * 20 > g.amount OR g.seconds_left < 3600)
    message: The memory usage of {node:node} grows by {amount:bytes} per minute{time_left}
    evidence: [{ node: node, info: used_memory }]
    fix:
      - advice:
          - text: See which keys use the memory.
            rcdoctor: keys {node}
