title: A server version has a known cluster bug
severity: notice
harm: later
for: cluster
key: [version, bug]
subjects: [node]
tables:
  known:
    columns: [flavour, low, high, bug]
    rows:
      - [redis, 70200, 70207, "redis/redis#13877"]
      - [redis, 70400, 70402, "redis/redis#13877"]
      - [valkey, 80000, 80005, "valkey-io/valkey#2174"]
      - [valkey, 80100, 80103, "valkey-io/valkey#2174"]
sql: |
  SELECT n.version AS version, n.flavour AS flavour, k.bug AS bug, COUNT(*) AS nodes, MIN(n.node) AS node
  FROM node AS n
  JOIN known AS k ON k.flavour = n.flavour AND n.version_num BETWEEN k.low AND k.high
  WHERE EXISTS (SELECT 1 FROM placement AS l WHERE l.loopback = 0)
  GROUP BY n.version, n.flavour, k.bug
message: "{nodes:plural(node runs|nodes run)} {flavour} {version}, which has a known bug ({bug}). A replica and its
  master may get different shard IDs"
impact: "CLUSTER SHARDS may be wrong, and some versions refuse to start if nodes.conf has such shard IDs."
words:
  flavour: { redis: Redis, valkey: Valkey }
explain: |
  Some bugs in the cluster code appear only in rare situations. This rule lists them by version to show what an upgrade
  would fix and what to watch for until then.
evidence: [{ node: node, info: redis_version }, { node: node, info: valkey_version }]
falsepositives:
  - "The distribution backports fixes without changing the version number."
references: ["redis/redis#13877", "valkey-io/valkey#2174"]
fix:
  - advice:
      - text: Plan a rolling upgrade to the latest patch release of the same series. Set NEW_VERSION to that release,
          and back up the nodes.conf of every node before the first restart.
        rcdoctor: upgrade {node} --to {NEW_VERSION}
