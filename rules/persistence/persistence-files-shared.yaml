title: Two nodes write to the same data file
severity: critical
basis: observation
blocks: [save]
data_loss: true
obstacles: [shared_file]
key: [real_path]
subjects: [node, other]
optional: [config]
sql: |
  WITH unsaved AS (
    SELECT c.node AS node FROM config AS c WHERE c.name = 'save' AND c.shadowed IS NULL
    GROUP BY c.node HAVING MAX(c.value) = ''
  ),
  appending AS (SELECT c.node AS node FROM config AS c WHERE c.name = 'appendonly' AND c.value = 'yes')
  SELECT MIN(a.node) AS node, MIN(b.node) AS other, a.real_path AS real_path, MIN(a.kind) AS kind, MIN(a.path) AS path,
    MIN(b.path) AS other_path, COUNT(DISTINCT b.node) + 1 AS nodes,
    -- A server with an AOF does not load the RDB file.
    CASE WHEN MIN(a.kind = 'rdb' AND a.node IN appending AND b.node IN appending) THEN 'unloaded'
      WHEN MIN(a.kind = 'rdb' AND a.state = 'missing' AND a.node IN unsaved AND b.node IN unsaved) THEN 'unsaved'
      WHEN COUNT(DISTINCT b.node) > 1 THEN 'several' END AS "case",
    'same_directory' AS assumption
  FROM data_file AS a
  JOIN data_file AS b ON b.real_path = a.real_path AND b.kind = a.kind AND b.node > a.node
  LEFT JOIN config_file AS f ON f.node = a.node
  LEFT JOIN config_file AS g ON g.node = b.node
  LEFT JOIN host_process AS p ON p.node = a.node
  LEFT JOIN host_process AS q ON q.node = b.node
  WHERE a.kind IN ('rdb', 'aof', 'aof-manifest')
    -- Skip servers on different hosts, because the same path then refers to different files.
    AND (f.host IS NULL OR g.host IS NULL OR f.host = g.host OR f.in_container = 1 OR p.machine = q.machine)
    AND (f.deployment = g.deployment) IS NOT 0
    -- Skip servers whose configuration is only partly known, because an unknown setting may change the file name.
    AND (f.deployment IS NULL OR MIN(f.complete, g.complete) IS NOT 0)
    AND (p.machine IS NULL OR q.machine IS NULL OR p.machine = q.machine)
  GROUP BY a.real_path
message: "{node:node} and {other:node} write their data to the same file, {real_path}"
impact: "The nodes overwrite each other's data. After a restart, a node loads the wrong keys or fails to start."
explain: |
  dir, dbfilename, appendfilename and appenddirname set where a node keeps its data. Two nodes with the same values
  overwrite each other's files. Unlike nodes.conf, these files are not locked. Each replica that syncs writes an RDB
  file there too, so the conflict occurs even with persistence disabled. A cluster node that loads keys for slots that
  it does not own reports an error at startup or claims the slots of other nodes.
evidence:
  - { source: "{node:node}", text: "{kind} {path}" }
  - { source: "{other:node}", text: "{kind} {other_path}" }
falsepositives:
  - >-
    The files belong to different hosts. Set cluster-announce-ip or an address in bind so that rcdoctor can distinguish
    them.
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/persistence/"
fix:
  - advice:
      - text: Each server needs a data file of its own, by another dir, dbfilename or volume. The shared file has only
          the last save, so a server that restarts now may load the other server's keys, or start empty.
      - text: Before any change, back up the dataset of each running server from its memory.
        if: not in files
        on: node
        cli: --rdb backup-{node.port}.rdb
      - on: other
        cli: --rdb backup-{other.port}.rdb
      - text: A server keeps its data across this change only if it then syncs from a master, or starts from its own
          backup. A backup lacks later writes, so a master needs a failover first, or clients that have stopped writing.
        rcdoctor: ok-to-stop {node} {node}
      - text: A node loses its identity and its slots if it starts in a new data directory without its nodes.conf.
        if: in cluster
cases:
  unsaved:
    title: Two nodes use the same RDB file path
    severity: warning
    harm: later
    message: "{node:node} and {other:node} have automatic saves disabled, but would both write to {real_path} during a
      full sync or a manual save"
  unloaded:
    title: Two nodes use the same RDB file path
    severity: warning
    harm: later
    impact: "Both nodes restart from their AOF, but the RDB file is not a reliable backup of either node."
  several:
    message: "{nodes} nodes, including {node:node} and {other:node}, write their data to the same file, {real_path}"
  by_settings:
    title: Two nodes on one host have the same path for their RDB file
    severity: warning
    basis: observation
    harm: later
    optional: [data_file]
    sql: |
      WITH saver AS MATERIALIZED (
        SELECT n.node AS node, n.host AS host, d.value || '/' || f.value AS path
        FROM server_status AS s
        JOIN persistence AS p ON p.node = s.node AND p.aof_enabled = 0
        JOIN node AS n ON n.node = s.node AND n.forwarded = 0
        CROSS JOIN config AS d ON d.name = 'dir' AND d.node = n.node AND d.origin = 'live'
        CROSS JOIN config AS f ON f.name = 'dbfilename' AND f.node = n.node AND f.origin = 'live'
        -- Containers on the network of their host have the same paths, usually those of an image.
        WHERE s.saves_rdb AND d.value NOT IN ('/data', '/bitnami/redis/data', '/bitnami/valkey/data')
          AND n.node NOT IN (SELECT x.node FROM data_file AS x)
      )
      SELECT MIN(s.node) AS node, MAX(s.node) AS other, s.path AS path, s.host || ':' || s.path AS real_path
      FROM saver AS s GROUP BY s.host, s.path HAVING COUNT(*) > 1
    message: "{node:node} and {other:node} run on the same host, and both save to {path}"
    impact: "Unless each node has a file system of its own, a node may load the keys of the other after a restart."
    evidence: [{ node: node, config: dir }, { node: other, config: dir }]
    fix:
      - advice:
          - text: Let rcdoctor check whether the nodes share the file.
            rcdoctor: scan {node} --ssh
