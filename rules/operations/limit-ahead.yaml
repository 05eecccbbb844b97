title: A node will soon reach a memory, connection or buffer limit
severity: warning
basis: inference
rests_on: the recent rate of growth
harm: later
key: [node, resource]
subjects: [node]
parameters:
  within: { default: 1800, unit: seconds, meaning: "a limit that is further away is not reported" }
sql: |
  SELECT g.node AS node, g.resource AS resource, g.amount AS amount, g.maximum AS maximum, g.per_minute AS per_minute,
    g.seconds_left AS seconds_left, g.seconds AS seconds, NULLIF(g.resource, 'memory') AS "case",
    (SELECT c.host FROM client AS c WHERE c.node = g.node GROUP BY c.host ORDER BY COUNT(*) DESC) AS client_host
  FROM growth AS g
  JOIN node AS n ON n.node = g.node
  LEFT JOIN memory AS m ON m.node = g.node
  WHERE g.seconds >= 60 AND g.seconds_left < :within
    -- Memory growth matters only on a master that has almost no keys to evict.
    -- A cache is meant to fill up, and a replica only mirrors the growth of its master.
    AND (g.resource = 'connections' OR n.role = 'master' AND (m.policy = 'noeviction' OR m.policy LIKE 'volatile%'
      AND (SELECT SUM(k.expires) < MIN(100, SUM(k.keys) / 20) FROM keyspace AS k WHERE k.node = g.node)))
message: "{node:node} will reach maxmemory in {seconds_left:duration}: its memory usage is growing by {per_minute:bytes}
  per minute"
impact: "At the limit, the node will reject writes with an OOM error."
explain: |
  In watch mode, rcdoctor tracks the memory usage and connection count of each node over the last three minutes. It
  reports steady growth and estimates when the limit will be reached. Growth that slows down or stays below an earlier
  peak is not reported.
symptom_of: [memory]
evidence:
  - { source: "{node:node} INFO, over {seconds:duration}", text: "{amount:number} of {maximum:number}" }
falsepositives:
  - "An import that ends before the limit, or keys that will begin to expire."
references:
  - "https://redis.io/docs/latest/develop/reference/eviction/"
fix:
  - advice:
      - text: Find out which keys or clients use the memory.
        rcdoctor: why memory {node}
cases:
  connections:
    message: "{node:node} will reach maxclients in {seconds_left:duration} at the current rate of
      {per_minute:plural(additional connection)} per minute. Most connections come from
      {client_host}"
    impact: "At the limit, the node will reject new connections, including those of replicas and administrators."
    symptom_of: [sessions]
    fix:
      - advice:
          - text: Find out which client holds the connections.
            rcdoctor: why maxclients {node}
  buffer:
    basis: observation
    sql: |
      SELECT g.node AS node, g.resource AS resource, g.amount AS amount, l.hard_bytes AS maximum, g.seconds AS seconds,
        g.per_minute AS per_minute, MAX(0, l.hard_bytes - g.amount) * 60 / g.per_minute AS seconds_left,
        g.client_host AS client_host, l.kind AS kind
      FROM growth AS g
      JOIN output_limit AS l ON l.node = g.node AND l.kind = g.client_kind AND l.hard_bytes > 0
      WHERE g.seconds >= 30 AND (l.hard_bytes - g.amount) * 60 / g.per_minute < :within
    message: "{node:node} will disconnect a {kind} client on host {client_host} within {seconds_left:duration}: the
      client's output buffer is growing toward its limit by {per_minute:bytes} per minute"
    impact: "A disconnected subscriber loses the buffered messages. A disconnected replica may need a full sync."
    symptom_of: []
    fix:
      - advice:
          - text: Make the client read faster, or send it less data.
          - text: If the traffic peak is temporary and the host has free memory, raise the output buffer limit for
              {kind} clients. Check the current limits first.
            run: CONFIG GET client-output-buffer-limit
