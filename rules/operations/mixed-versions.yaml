title: The nodes run different versions, and have done so for a day
severity: warning
applies: ">=3.0"
key: []
subjects: [old_node, new_node]
sql: |
  WITH seen AS (
    SELECT n.flavour AS flavour, n.version AS version, n.version_num AS number, COUNT(*) AS nodes, MIN(n.node) AS node,
      MIN(n.uptime_seconds) AS youngest
    FROM node AS n
    JOIN member AS m ON m.node = n.node
    WHERE n.version_num IS NOT NULL AND n.flavour IS NOT NULL
    GROUP BY n.flavour, n.version, n.version_num
  )
  SELECT o.flavour || ' ' || o.version AS old_version, o.nodes AS old_nodes, o.node AS old_node,
    w.flavour || ' ' || w.version AS new_version, w.nodes AS new_nodes, w.node AS new_node,
    (SELECT COUNT(*) FROM seen) AS versions, (SELECT MIN(s.youngest) FROM seen AS s) AS last_start_seconds
  FROM seen AS o
  JOIN seen AS w
  -- Redis before Valkey of the same number: the way people go.
  WHERE (o.number, o.flavour) = (SELECT s.number, s.flavour FROM seen AS s ORDER BY s.number, s.flavour LIMIT 1)
    AND (w.number, w.flavour) = (SELECT s.number, s.flavour FROM seen AS s ORDER BY s.number DESC, s.flavour DESC LIMIT 1)
    AND (o.number, o.flavour) <> (w.number, w.flavour)
    -- A rolling upgrade restarts nodes: as long as one is younger than a day it may be under way.
    AND (SELECT MIN(s.youngest) FROM seen AS s) > 86400
message: "{old_nodes:plural(node runs|nodes run)} {old_version} ({old_node:node}), {new_nodes} run {new_version} ({new_node:node})"
impact: "an old replica can't read the data of a newer master, nodes miss what others tell them, and features work on some nodes only"
explain: |
  A cluster of two versions is meant to exist during a rolling upgrade only. The bus protocol stays compatible between neighbouring
  versions, but the RDB format is unreadable to older ones: after a failover to a new node its old replicas can't sync. Between 7.0
  and 7.2 shard ids get lost, new commands and functions fail where the old version serves.
  By hand: redis_version in INFO server of each node.
explains: []
evidence:
  - { node: old_node, info: redis_version }
  - { node: new_node, info: redis_version }
  - { source: "INFO server", text: "{versions} versions, the last start was {last_start_seconds:duration} ago" }
falsepositives:
  - "A rolling upgrade: a node was restarted within the last day."
references:
  - "redis/redis#13128"
  - "redis/redis#12761"
fix:
  - advice: |
      Finish the upgrade, replicas first: install the new version on {old_node}, restart it, wait for master_link_status:up, then on that
      replica CLUSTER FAILOVER, and continue with its former master. Never restart a master before its replica has taken over.
tests:
  - name: half upgraded, a week ago
    given:
      node:
        - { node: "h:9001", flavour: redis, version: 7.0.15, version_num: 70015, uptime_seconds: 900000 }
        - { node: "h:9002", flavour: redis, version: 7.2.4, version_num: 70204, uptime_seconds: 600000 }
        - { node: "h:9003", flavour: redis, version: 7.2.4, version_num: 70204, uptime_seconds: 600000 }
      member: [{ node: "h:9001" }, { node: "h:9002" }, { node: "h:9003" }]
    expect: [{ old_version: redis 7.0.15, new_version: redis 7.2.4, new_nodes: 2, versions: 2 }]
  - name: Redis and Valkey of one number
    given:
      node:
        - { node: "h:9001", flavour: redis, version: 7.2.5, version_num: 70205, uptime_seconds: 900000 }
        - { node: "h:9002", flavour: valkey, version: 7.2.5, version_num: 70205, uptime_seconds: 600000 }
      member: [{ node: "h:9001" }, { node: "h:9002" }]
    expect: [{ old_version: redis 7.2.5, new_version: valkey 7.2.5 }]
  - name: a rolling upgrade is under way
    given:
      node:
        - { node: "h:9001", flavour: redis, version: 7.0.15, version_num: 70015, uptime_seconds: 900000 }
        - { node: "h:9002", flavour: redis, version: 7.2.4, version_num: 70204, uptime_seconds: 600 }
      member: [{ node: "h:9001" }, { node: "h:9002" }]
    expect: []
  - name: all the same, or unknown
    given:
      node:
        - { node: "h:9001", flavour: redis, version: 7.0.15, version_num: 70015, uptime_seconds: 900000 }
        - { node: "h:9002", flavour: redis, version: 7.0.15, version_num: 70015, uptime_seconds: 900000 }
        - { node: "h:9003", state: refused }
      member: [{ node: "h:9001" }, { node: "h:9002" }, { node: "h:9003" }]
    expect: []
