title: Keys with the same prefix are filling a master
severity: warning
basis: inference
rests_on: the names and TTLs in a sample of the keys
suspect: true
key: [node]
subjects: [node]
optional: [config_drift]
sql: |
  SELECT g.node AS node, g.percent AS percent, g.keys AS keys, g.expiring AS expiring, g.writer AS writer,
    CASE WHEN g.writer LIKE '%benchmark' THEN 'benchmark' WHEN g.writer IS NULL THEN 'ttl_missing' END AS "case",
    g.percent AS share_percent
  FROM key_group AS g
  WHERE g.percent >= 60 AND g.keys >= 200 AND g.expiring * 2 < g.keys AND (g.writer IS NOT NULL OR g.expiring >= 20)
    -- Skip nodes whose maxmemory settings differ from the other nodes, because the settings are the more likely cause.
    AND g.node NOT IN (SELECT d.node FROM config_drift AS d WHERE d.name LIKE 'maxmemory%')
message: >-
  Keys with the same prefix make up {percent}% of the data on {node:node}. They look like the jobs or results of a queue
  library, and most have no TTL
impact: "Keys without a TTL never expire, and leave less memory for other data."
explain: |
  On a master that is nearly full, a scan groups a sample of the keys by the prefix of their names. Key names are not
  stored.
may_cause: [memory/oom-noeviction, memory/maxmemory-near, slots/data-unbalanced]
evidence:
  - { source: "{node:node} SCAN", text: "{keys:plural(key)} in the sample, {expiring:number} with a TTL" }
  - { source: "key names", text: "typical of {writer}" }
falsepositives:
  - "An application that uses one prefix for all its keys, both permanent and temporary."
references:
  - "https://redis.io/docs/latest/develop/reference/eviction/"
fix:
  - advice:
      - text: Find the queue by its key prefix, and check that its workers are running. Limit how long finished jobs are
          kept (removeOnComplete, result_expires or result_ttl).
        rcdoctor: keys {node}
cases:
  benchmark:
    message: >-
      Keys with the same prefix make up {percent}% of the data on {node:node}. They are probably left over from a
      benchmark
    fix:
      - advice:
          - text: Find the prefix of the benchmark keys, and delete the keys if they are not needed.
            rcdoctor: keys {node}
  ttl_missing:
    may_cause: [memory/oom-noeviction, memory/maxmemory-near]
    message: >-
      Keys with the same prefix make up {percent}% of the data on {node:node}. Some of them have a TTL, but most do not
    fix:
      - advice:
          - text: Find the key prefix, and make the application set a TTL whenever it writes a key with that prefix. A
              plain SET removes an existing TTL.
            rcdoctor: keys {node}
