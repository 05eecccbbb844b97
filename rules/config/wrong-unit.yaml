title: A setting appears to use the wrong unit
severity: warning
basis: inference
rests_on: a value that would be usual in another unit
data_loss: true
blocks: [promotion]
key: [name, value]
subjects: [node]
topics: ["{name}"]
tables:
  implausible:
    columns: [name, low, high, unit]
    rows:
      - [cluster-node-timeout, 1, 120, milliseconds]
      - [maxmemory, 1, 1048575, bytes]
      - [repl-timeout, 10000, 2147483647, seconds]
sql: |
  SELECT MIN(c.node) AS node, COUNT(*) AS nodes, c.name AS name, CAST(c.value AS INTEGER) AS value, m.unit AS unit,
    COALESCE(c.file || ':' || c.line, 'CONFIG GET ' || c.name) AS place, m.unit AS "case",
    GROUP_CONCAT(c.node, ' ') AS affected, COUNT(*) - 1 AS others, IIF(COUNT(*) > 1, 'some', 'none') AS more,
    CASE m.unit WHEN 'milliseconds' THEN MIN(MAX(c.value * 1000, 5000), 60000)
      WHEN 'seconds' THEN MIN(MAX(c.value / 1000, 60), 3600) END AS wanted
  FROM config AS c
  JOIN implausible AS m ON m.name = c.name AND CAST(c.value AS INTEGER) BETWEEN m.low AND m.high
  LEFT JOIN node AS n ON n.node = c.node
  WHERE c.shadowed IS NULL AND c.value NOT GLOB '*[^0-9]*'
    AND NOT (m.unit = 'milliseconds' AND n.cluster_enabled IS 0)
    -- A repl-timeout of whole hours, such as 86400, was meant as seconds.
    AND NOT (m.unit = 'seconds' AND c.value % 3600 = 0 AND c.value % 10000 <> 0)
  GROUP BY c.name, c.value
message: "{name} on {node:node}{more} is set to {value} {unit}"
words:
  more: { none: "", some: " and {others:plural(other node)}" }
  unit:
    milliseconds: "milliseconds, but was probably meant as seconds"
    bytes: "bytes (less than 1 MB), so the unit is probably missing or wrong"
    seconds: "seconds, but was probably meant as milliseconds"
explain: |
  Each setting has its own unit: cluster-node-timeout is in milliseconds (15000), repl-timeout in seconds (60), and
  maxmemory in bytes unless it ends in kb, mb or gb.
  To check manually: CONFIG GET shows the plain number.
breaks: [saved_settings, equal_settings]
evidence: [{ source: "{place}", text: "{name} {value}" }]
falsepositives: ["A test that needs failovers within a tenth of a second."]
references: ["https://redis.io/docs/latest/operate/oss_and_stack/management/config/"]
fix:
  - advice:
      - text: Set {name} to {wanted}, or to another value in the correct unit. On a stopped node, change the config file
          instead.
        on: affected
        set: "{name} {wanted}"
      - text: Set MEMORY_LIMIT to the intended limit with its unit, such as 4gb. On a stopped node, change the config
          file instead.
        if: name = maxmemory
        on: affected
        set: maxmemory {MEMORY_LIMIT}
cases:
  milliseconds:
    severity: error
    basis: inferred_cause
    rests_on: a value that would be usual in another unit
    impact: "Even a brief pause can get a healthy node marked FAIL, which causes an unnecessary failover."
    breaks: [bus, saved_settings, equal_settings]
    explains: [topology/failover-stuck, network/partition, replication/link-flapping, config/node-timeout-too-low]
  bytes:
    severity: error
    basis: inferred_cause
    topics: ["{name}", OOM, EXECABORT]
    rests_on: a value that would be usual in another unit
    impact: "On a master, writes are refused, or keys are evicted immediately."
    breaks: [saved_settings, equal_settings]
    explains: [memory/overhead-eats-budget, memory/volatile-policy-without-ttl, replication/replica-maxmemory-smaller,
      memory/oom-noeviction, memory/maxmemory-near, memory/evictions-running]
  seconds:
    impact: "A hung replication link can go undetected for hours."
