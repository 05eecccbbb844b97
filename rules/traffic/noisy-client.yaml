title: "One client floods a node while other clients wait"
severity: warning
basis: observation
key: [node, client]
subjects: { node: shard, client: about }
sql: |
  WITH sent AS (
    SELECT c.node AS node, c.client AS client, SUM(c.calls) AS calls,
      SUM(SUM(c.calls)) OVER (PARTITION BY c.node) AS total,
      MAX(c.calls) AS most, c.command AS command, c.first_frame AS first_frame, c.last_frame AS last_frame,
      c.p50_us AS p50_us
    FROM traffic_command AS c GROUP BY c.node, c.client
  )
  SELECT s.node AS node, s.client AS client, s.command AS command, s.calls AS calls, s.calls * 100 / s.total AS percent,
    s.first_frame AS first_frame, v.client AS victim, CAST(MAX(v.max_us) / 1000 AS INTEGER) AS ms,
    s.calls * 100 / s.total AS share_percent
  FROM sent AS s
  JOIN traffic_command AS v ON v.node = s.node AND v.client <> s.client AND v.timed >= 10
    AND v.max_frame > s.first_frame AND v.max_us >= 100000
  -- A client that floods a node delays its own requests too, so its median latency is high.
  WHERE s.calls >= 20000 AND s.calls * 10 >= s.total * 9 AND s.p50_us >= 50000
  GROUP BY s.node, s.client
message: "{client} floods {node:node} with {command} commands ({percent}% of the node's captured requests). The client
  {victim} waited up to {ms} ms for a reply"
impact: "Small requests wait behind large pipelines, because the node serves its connections in turn."
explain: |
  One host sends nearly all of a node's requests, faster than the node can process them. Benchmarks, imports and retry
  loops are typical causes.
breaks: [speed, balance]
may_cause: [slots/data-unbalanced, traffic/slow-reader, replication/replica-lagging]
evidence:
  - { source: "{client} to {node:node}", text: "{calls:plural(request)}, first in frame {first_frame}" }
falsepositives:
  - "A planned bulk load."
references:
  - "https://redis.io/docs/latest/develop/using-commands/pipelining/"
fix:
  - advice:
      - text: Stop the job on {client}, or give it fewer connections, shorter pipelines and a rate limit.
