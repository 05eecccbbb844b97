title: A server version has a known cluster bug
severity: notice
harm: later
for: cluster
key: [version, bug]
subjects: [node]
tables:
  known:
    columns: [flavour, low, high, bug, what, fixed]
    rows:
      - [redis, 30000, 69999, "redis/redis#3776", slot_map, "7.0"]
      - [redis, 70200, 70299, "redis/redis#13877", shard_ids, "7.4.3"]
      - [redis, 70400, 70402, "redis/redis#13877", shard_ids, "7.4.3"]
      - [valkey, 70200, 80102, "valkey-io/valkey#2174", shard_ids, "8.1.3"]
sql: |
  SELECT n.version AS version, n.flavour AS flavour, k.bug AS bug, k.what AS what, k.fixed AS fixed,
    COUNT(*) AS nodes, MIN(n.node) AS node
  FROM node AS n
  JOIN known AS k ON k.flavour = n.flavour AND n.version_num BETWEEN k.low AND k.high
  WHERE EXISTS (SELECT 1 FROM placement AS l WHERE l.loopback = 0)
  GROUP BY n.version, n.flavour, k.bug
message: "{nodes:plural(node runs|nodes run)} {flavour} {version}, which has a known bug ({bug}). Before version
  {fixed}, {what}"
impact: "A failover, resharding or a restart can trigger the bug."
words:
  flavour: { redis: Redis, valkey: Valkey }
  what:
    slot_map: an incorrect slot map on one node is never corrected automatically
    shard_ids: a replica and its master may get different shard IDs, which makes the next restart fail
explain: |
  Some bugs in the cluster code appear only in rare situations. This rule lists them by version to show what an upgrade
  would fix and what to watch for until then.
evidence: [{ node: node, info: redis_version }, { node: node, info: valkey_version }]
falsepositives:
  - "The distribution backports fixes without changing the version number."
references: ["redis/redis#3776", "redis/redis#13877", "valkey-io/valkey#2174"]
fix:
  - advice:
      - text: Plan a rolling upgrade to the latest patch release of a series that has the fix. Set NEW_VERSION to that
          release, and back up the nodes.conf of every node before the first restart.
        rcdoctor: upgrade {node} --to {NEW_VERSION}
