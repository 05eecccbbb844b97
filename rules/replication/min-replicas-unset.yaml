title: A master lacks the min-replicas-to-write setting that most masters have
severity: notice
data_loss: true
for: cluster
key: [node]
subjects: [node]
sql: |
  WITH setting AS MATERIALIZED (
    SELECT s.master AS node, CAST(c.value AS INTEGER) AS least FROM shard AS s
    -- CROSS JOIN forces the join order, so that SQLite uses the index of the config table for each node.
    CROSS JOIN config AS c ON c.node = s.master AND c.origin = 'live' AND c.name = 'min-replicas-to-write'
  )
  SELECT s.node AS node, (SELECT MAX(o.least) FROM setting AS o) AS usual,
    (SELECT COUNT(*) FROM setting AS o WHERE o.least > 0) AS masters_with, (SELECT COUNT(*) FROM setting) AS masters
  FROM setting AS s
  -- "min-replicas-to-write 0" is the default and a valid choice.
  -- It looks like a mistake only if most masters have a higher value.
  WHERE s.least = 0 AND (SELECT COUNT(*) FROM setting AS o WHERE o.least > 0) * 2 > (SELECT COUNT(*) FROM setting)
message: >-
  min-replicas-to-write is 0 on {node:node}, while {masters_with} of {masters} masters require at least
  {usual:plural(replica)} to accept writes
impact: "During a network partition, the master keeps accepting writes. These writes are lost if its replica is
  promoted."
explain: |
  With min-replicas-to-write N a master refuses writes while fewer than N replicas are connected and no more than
  min-replicas-max-lag seconds behind. The setting limits the writes lost in a partition, at the price of availability.
  It should be the same across the cluster. A shard without the setting does not provide this guarantee for its keys.
  This usually happens after a failover to a replica with a different configuration.
evidence:
  - { node: node, config: min-replicas-to-write }
falsepositives:
  - "No master uses the setting. That is the default, and is not reported."
references:
  - "spotahome/redis-operator#299"
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/replication/"
fix:
  - advice:
      - text: On the master and its replicas, set min-replicas-to-write to match the other masters. The master will
          refuse writes whenever too few replicas are in sync.
        on: node.shard
        set: min-replicas-to-write {usual}
