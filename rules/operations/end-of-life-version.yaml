title: A server version has reached end of life
severity: notice
basis: observation
harm: later
key: [version]
subjects: [node]
tables:
  ended:
    columns: [low, high, line, last, year]
    rows:
      - [20000, 30199, "3.0", "3.0.7", "2016"]
      - [30200, 39999, "3.2", "3.2.13", "2019"]
      - [40000, 49999, "4.0", "4.0.14", "2019"]
      - [50000, 59999, "5.0", "5.0.14", "2021"]
      - [60000, 60199, "6.0", "6.0.20", "2023"]
      - [70000, 70199, "7.0", "7.0.15", "2024"]
sql: |
  SELECT n.version AS version, e.line AS line, e.last AS last, e.year AS since, COUNT(*) AS nodes, MIN(n.node) AS node
  FROM node AS n
  JOIN ended AS e ON n.version_num BETWEEN e.low AND e.high AND n.flavour = 'redis'
  -- Skip clusters that run entirely on loopback, because an old version is acceptable in a test cluster.
  WHERE EXISTS (SELECT 1 FROM placement AS l WHERE l.loopback = 0)
    -- Skip managed services, because cloud providers patch servers without changing the version number.
    AND n.service IS NULL
  GROUP BY n.version
message: "{nodes:plural(node runs|nodes run)} Redis {version}, which has reached end of life. The last {line} release
  was in {since}"
impact: "Bugs and vulnerabilities are no longer fixed in this release series."
explain: |
  The project maintains only its newest release series. Distributions may backport fixes to an old version without
  changing the version number, so check the package version. Valkey is a separate project with its own version numbers,
  and Valkey 7.2 is maintained.
evidence: [{ node: node, info: redis_version }]
falsepositives:
  - "A distribution that backports fixes (Debian, Ubuntu, RHEL): see its security tracker."
  - "The server is Valkey, which reports redis_version 7.2.4 for compatibility with old clients."
references:
  - "https://redis.io/docs/latest/operate/rs/installing-upgrading/product-lifecycle/"
  - "https://github.com/valkey-io/valkey/blob/unstable/SECURITY.md"
fix:
  - advice:
      - text: Plan a rolling upgrade to a maintained release. Replace NEW_VERSION with that release, such as redis-8.2
          or valkey-9.1. Back up the data first, because older versions cannot read newer files.
        rcdoctor: upgrade {node} --to {NEW_VERSION}
      - if: not in files
        rcdoctor: backup {node} backup-{node.port}
