title: An outage of one availability zone would stop the cluster or a shard
severity: warning
basis: observation
harm: later
applies: ">=8.0"
for: cluster
key: [zone]
subjects: []
sql: |
  WITH master AS (
    SELECT p.zone AS zone, NOT EXISTS (
        SELECT 1 FROM member AS r JOIN placement AS q ON q.node = r.node
        WHERE r.master = p.node AND q.zone IS NOT p.zone
      ) AND s.replicas > 0 AS confined
    FROM placement AS p JOIN shard AS s ON s.master = p.node
    WHERE p.owner = 1 AND (SELECT COUNT(DISTINCT o.zone) FROM placement AS o) > 1
  )
  SELECT zone, COUNT(*) AS here, (SELECT COUNT(*) FROM master) AS masters, SUM(confined) AS shards,
    IIF(SUM(confined) > 0, 'some', 'none') AS entire
  FROM master WHERE zone IS NOT NULL
  -- With fewer than three masters, no layout keeps a majority. The rule too-few-masters reports that.
  GROUP BY zone HAVING masters >= 3 AND here * 2 >= masters OR shards > 0
message: "Availability zone \"{zone}\" contains {here} of the cluster's {masters:plural(master)}{entire}"
impact: "If the zone goes down, some of its masters cannot fail over to another zone."
words:
  entire:
    some: ". The master and all replicas of {shards:plural(shard)} are in this zone"
    none: ""
explain: |
  A failover needs a replica outside the lost zone, and the votes of more than half of the masters. Masters tend to
  accumulate in one zone, since they do not move back after maintenance. Zones are read from the availability-zone
  setting.
evidence:
  - { source: "INFO server", text: "availability_zone:{zone} on {here} of {masters} masters" }
falsepositives:
  - "With two zones, one of them always has half of the masters or more."
references:
  - "https://valkey.io/topics/cluster-spec/"
fix:
  - advice:
      - text: Give every shard a replica outside the zone "{zone}".
        if: shards
      - text: Each zone must have fewer than half of the masters. This requires replicas in three zones, or in four
          zones for four masters. Add any that are missing, then review the plan for spreading the masters.
        rcdoctor: spread {all.seed}
