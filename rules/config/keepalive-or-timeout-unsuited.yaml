title: A node keeps dead connections open or closes idle ones too early
severity: notice
fix_kind: choice
key: [node, name]
subjects: [node]
topics: ["{name}"]
sql: |
  SELECT c.node AS node, c.name AS name, c.value AS value,
    IIF(c.name = 'timeout', '0', '300') AS wanted, IIF(c.name = 'timeout', 'timeout', NULL) AS "case"
  FROM config AS c
  WHERE c.shadowed IS NULL
    AND (
      (c.name = 'tcp-keepalive' AND CAST(c.value AS INTEGER) = 0)
      -- A timeout below a minute is too short, because connection pools keep idle connections for several minutes.
      OR (c.name = 'timeout' AND CAST(c.value AS INTEGER) BETWEEN 1 AND 59)
    )
message: "{name} is {value} on {node:node}, so connections from dead hosts stay open forever"
impact: "Dead connections accumulate until maxclients is reached."
explain: |
  tcp-keepalive lets the kernel probe idle connections periodically. With a value of 0, a client whose host lost power
  stays connected forever and counts against maxclients. The default is 300 seconds.
  The timeout setting closes client connections that are idle for the specified time. A value below a minute closes the
  idle connections of every pool: the next command on them fails, and the pool keeps reconnecting. The default, 0,
  disables the timeout.
breaks: [equal_settings]
evidence: [{ node: node, config: "{name}" }]
falsepositives:
  - "A load balancer already closes idle connections, and the value intentionally matches its timeout."
references: ["https://redis.io/docs/latest/develop/reference/clients/"]
fix:
  - title: "set {name} to {wanted} on {node}"
    risk: safe
    on: node
    run: [CONFIG, SET, "{name}", "{wanted}"]
    undo: [CONFIG, SET, "{name}", "{value}"]
    check: { gone_within: 5s }
  - { title: "persist the change on {node}", risk: safe, on: node, run: [CONFIG, REWRITE] }
  - advice:
      - text: Restore the default value of {name}.
        set: "{name} {wanted}"
cases:
  timeout:
    message: "{node:node} closes connections, including pooled ones, after only {value} s of idle time (the {name}
      setting)"
    impact: "Connection pools lose their idle connections, and the next command on each one fails."
