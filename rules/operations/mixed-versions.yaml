title: The nodes have been running different versions for more than a day
severity: warning
basis: observation
key: []
subjects: [old_node, new_node]
sql: |
  WITH seen AS (
    SELECT n.flavour AS flavour, n.version AS version, n.version_num AS number, COUNT(*) AS nodes,
      MIN(n.node) AS node, MIN(n.uptime_seconds) AS youngest
    FROM node AS n
    JOIN member AS m ON m.node = n.node
    WHERE n.version_num IS NOT NULL
    GROUP BY n.flavour, n.version, n.version_num
  )
  SELECT o.flavour || ' ' || o.version AS old_version, o.nodes AS old_nodes, o.node AS old_node,
    w.flavour || ' ' || w.version AS new_version, w.nodes AS new_nodes, w.node AS new_node,
    w.flavour || '-' || w.version AS upgrade_to,
    (SELECT COUNT(*) FROM seen) AS versions, (SELECT MIN(s.youngest) FROM seen AS s) AS last_start_seconds
  FROM seen AS o
  JOIN seen AS w
  -- If Redis and Valkey have the same version number, treat Redis as older, because most migrations go to Valkey.
  WHERE (o.number, o.flavour) = (SELECT s.number, s.flavour FROM seen AS s ORDER BY s.number, s.flavour LIMIT 1)
    AND (w.number, w.flavour)
      = (SELECT s.number, s.flavour FROM seen AS s ORDER BY s.number DESC, s.flavour DESC LIMIT 1)
    -- Patch releases of one series use the same formats.
    AND (o.number / 100, o.flavour) <> (w.number / 100, w.flavour)
    -- Report nothing if any node restarted in the last day, because a rolling upgrade may be in progress.
    AND (SELECT MIN(s.youngest) FROM seen AS s) > 86400
message: "{old_nodes:plural(node runs|nodes run)} version {old_version} (for example {old_node:node}), while
  {new_nodes:plural(node runs|nodes run)} {new_version} (for example {new_node:node})"
impact: "An older replica may be unable to sync with a newer master. Older nodes may also lack commands and cluster bus
  features."
explain: |
  A cluster should run two versions only during a rolling upgrade. Older versions can't read a newer RDB format, so
  after a failover to an upgraded node, replicas that run the old version can't sync. Between 7.0 and 7.2 shard IDs get
  lost, and new commands and functions fail on nodes that run the old version. Bus extensions (hostname, shard ID) were
  added in 7.0. Redis 7.2.0 to 7.2.6 and 7.4.0 to 7.4.1 send them to every node, and nodes older than 7.0 can't read
  these messages. Newer releases and Valkey first check that the peer supports them.
  To check manually: redis_version in INFO server of each node.
evidence:
  - { node: old_node, info: redis_version }
  - { node: new_node, info: redis_version }
  - { source: "INFO server", text: "{versions} versions, the last start was {last_start_seconds:duration} ago" }
falsepositives:
  - "A rolling upgrade is in progress (a node was restarted within the last day). This can't be detected in a capture."
  - "A 7.0 node without a hostname sends no extensions."
references: ["redis/redis#13128", "redis/redis#12761", "redis/redis#13401"]
fix:
  - advice:
      - text: List the remaining steps of the upgrade and complete them. Always fail over to a replica before you
          restart a master.
        rcdoctor: upgrade {old_node} --to {upgrade_to}
cases:
  capture:
    title: Nodes of different versions share the cluster bus
    severity: notice
    basis: inference
    rests_on: the extensions in cluster bus messages
    subjects: []
    sql: |
      SELECT SUM(b.extensions = 1) AS with_extensions, SUM(b.extensions = 0) AS without_extensions,
        MIN(IIF(b.extensions = 0, b.node, NULL)) AS node, MIN(b.last_frame) AS frame
      FROM bus_node AS b
      WHERE b.bus_version = 1
        -- Skip nodes whose ID changed during the capture.
        -- A node that was just reset sends no ping extensions, and so looks like an older version.
        AND NOT (b.extensions = 0 AND EXISTS (SELECT 1 FROM bus_node AS o WHERE o.node = b.node AND o.id <> b.id))
      GROUP BY b.cluster
      HAVING SUM(b.extensions = 1) > 0 AND SUM(b.extensions = 0) > 0
    message: "The nodes appear to run different versions: {with_extensions:plural(node sends|nodes send)} cluster bus
      extensions, but {without_extensions:plural(node does|nodes do)} not (for example
      {node:node})"
    impact: "A replica on the older version may be unable to sync from a master on the newer version."
    evidence:
      - { source: "the bus",
          text: "{with_extensions} with extensions, {without_extensions} without: {node}, frame {frame}" }
    fix:
      - advice:
          - text: Upgrade the older nodes soon, replicas first. Avoid Redis 7.2.0 to 7.2.6 and 7.4.0 to 7.4.1 while any
              node runs a version before 7.0.
