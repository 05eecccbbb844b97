title: A measurement shows heavy traffic or many connections on a node
severity: warning
basis: observation
key: [node, case]
subjects: [node]
optional: [shard]
sql: |
  WITH share AS (
    SELECT s.*, s.basis AS who, COALESCE(' `' || s.keys || '`', '') AS which_keys,
      COALESCE(s.pod || ', ', '') || COALESCE(s.client_name || ', ', '') || COALESCE(s.library || ', ', '')
        || COALESCE('user ' || NULLIF(s.user, 'default') || ', ', '') AS client_details,
      (p.window_ms + 500) / 1000 AS seconds, s.amount * 1000 / p.window_ms AS rate,
      p.commands * 1000.0 / p.window_ms AS total_rate, s.amount / MAX(p.commands, 1) AS per_command,
      COALESCE(s.command, 'reads') AS what, l.connected, l.limit_clients AS maximum, g.seconds_left,
      IIF(g.seconds_left BETWEEN 1 AND 86400, 'soon', NULL) AS time_left,
      COALESCE((SELECT MAX(o.amount) FROM load_share AS o WHERE o.node = s.node AND o.part = 'growth'), 0) AS gained,
      (SELECT AVG(o.commands * 1000.0 / o.window_ms) FROM ping_series AS o JOIN shard AS d ON d.master = o.node
        WHERE o.node <> s.node AND s.node IN (SELECT m.master FROM shard AS m)) AS others
    FROM load_share AS s JOIN ping_series AS p ON p.node = s.node
    LEFT JOIN client_load AS l ON l.node = s.node
    LEFT JOIN growth AS g ON g.node = s.node AND g.resource = 'connections'
  ),
  judged AS (
    SELECT s.*, CASE
      WHEN s.resource = 'output' AND s.rate >= 5 << 20
        THEN IIF(s.rate >= 20000000 AND s.per_command >= 10000, 'large_replies', 'much_output')
      WHEN s.resource = 'opened' AND (s.rate >= 100 OR s.rate >= 20 AND s.amount > s.gained * 2) THEN 'flood'
      WHEN s.part = 'growth' THEN 'leak'
      WHEN s.resource = 'connections' AND s.percent >= 50 AND s.gained < 10
        AND (s.amount * 2 > s.maximum OR s.seconds_left < 3600) THEN 'held'
      WHEN s.resource = 'commands' AND s.total_rate >= MAX(100, s.others * 3) THEN 'uneven' END AS "case"
    FROM share AS s
  )
  SELECT j.*, 'result' AS measurement,
    IIF(j."case" IN ('large_replies', 'held') OR j."case" = 'flood' AND j.rate >= 100
      OR j."case" = 'leak' AND j.amount >= 10 AND (j.connected * 2 > j.maximum OR j.seconds_left < 3600),
      NULL, 'notice') AS severity
  FROM judged AS j WHERE j."case" IS NOT NULL ORDER BY j.amount DESC
message: "{node:node} has a high demand for {resource}"
impact: Other clients of the node get slower replies, or are refused when the node reaches maxclients.
words:
  who:
    counted: ", from {client_host} ({client_details}counted)"
    sampled: ", probably from {client_host} ({client_details}sampled)"
  time_left: { soon: "; at this rate the limit will be reached in {seconds_left:duration}" }
explain: |
  rcdoctor why and rcdoctor watch compare INFO and CLIENT LIST over some seconds. Replies count as large at 10 kB on
  average and 20 MB per second. A client is named only if it accounts for at least half of the total.
evidence: [{ source: "{node:node} INFO, CLIENT LIST", text: "{resource}: {amount:number} in {seconds} s" }]
falsepositives: ["An application that has just started, and is filling its connection pool or its cache."]
references: ["https://redis.io/docs/latest/develop/reference/clients/"]
fix:
  - advice:
      - text: Find the large values, and split them, compress them or cache them in the client.
        if: resource = output
        rcdoctor: keys {node}
      - text: Create the client once and reuse it, or use a connection pool.
        if: case = flood
      - text: Unless the client has just started, it probably leaks connections. Make the client close connections after
          use, and limit its pool.
        if: case = leak
      - text: The client may leak connections, or its pool may be too large. Close connections after use, and limit the
          pool.
        if: case = held
      - text: Check whether a few keys cause the load.
        if: case = uneven
        rcdoctor: keys {node} --hot
      - text: Measure again to see the names of the keys and clients.
        if: [has_keys, not keys]
        rcdoctor: why slow {node} --include-user-data
      - text: The server does not show which client is responsible. To find out, capture the traffic as root on the
          server's host.
        if: [not client_host]
        rcdoctor: scan {node} --capture 10s --include-user-data
cases:
  large_replies:
    message: >-
      {node:node} sends {rate:bytes} per second ({percent}% of its output) in large replies to {what}{which_keys}{who}
  much_output:
    message: "{node:node} sends {rate:bytes} per second in replies to {what}{which_keys}{who}"
  flood:
    message: "{node:node} accepts {rate:number} new connections per second{who}"
  leak:
    message: >-
      {node:node} gained {amount:number} connections in {seconds} s{who}. Its maxclients is {maximum:number}{time_left}
  held:
    message: >-
      {node:node} has {amount:number} connections that belong to one client{who}. Its maxclients is
      {maximum:number}{time_left}
  uneven:
    message: >-
      {node:node} runs {total_rate:number} commands per second, while the other masters average {others:number}. Of its
      commands, {percent}% are {command}{who}
