title: A config file has a directive that the server here does not know
severity: error
applies: ">=3.0"
key: [node, origin, file, line]
subjects: [node]
sql: |
  WITH server AS (
    SELECT f.file AS origin, n.flavour AS flavour, n.version_num AS num, n.flavour || ' ' || n.version AS version
    FROM config_file AS f
    LEFT JOIN runs_from AS r ON r.origin = f.file
    LEFT JOIN node AS n ON n.node = r.node
    WHERE n.version_num IS NOT NULL
    UNION ALL
    SELECT f.file, CASE t.name WHEN 'valkey-server' THEN 'valkey' ELSE 'redis' END, t.version_num,
      t.path || ' ' || t.version
    FROM config_file AS f
    LEFT JOIN tool AS t ON t.name IN ('redis-server', 'valkey-server')
    LEFT JOIN runs_from AS r ON r.origin = f.file
    LEFT JOIN data_file AS d ON d.node = f.node AND d.server_version IS NOT NULL
    LEFT JOIN log_event AS e ON e.node = f.node AND e.kind = 'started'
    WHERE t.version_num IS NOT NULL AND r.node IS NULL
      -- Files that Valkey ran with are not meant for a Redis that happens to be installed here.
      AND NOT (t.name = 'redis-server' AND COALESCE(e.text, d.server_version, '') LIKE '%valkey%')
  )
  SELECT y.node AS node, y.origin AS origin, y.file AS file, y.line AS line, y.name AS name,
    MIN(s.version) AS server,
    COALESCE('Redis ' || (y.redis_since / 10000) || '.' || (y.redis_since / 100 % 100), 'no Redis') AS redis_since,
    COALESCE('Valkey ' || (y.valkey_since / 10000) || '.' || (y.valkey_since / 100 % 100), 'no Valkey') AS valkey_since
  FROM young_directive AS y
  JOIN server AS s ON s.origin = y.origin
  GROUP BY y.node, y.origin, y.file, y.line
  HAVING MAX(COALESCE(CASE s.flavour WHEN 'valkey' THEN s.num >= y.valkey_since ELSE s.num >= y.redis_since END, 0)) = 0
message: "{file}:{line}: {server} does not know the directive {name}"
impact: "that server refuses to start with this file, so the node will be missing after its next restart"
explain: |
  A server stops at the first directive that it does not know. Files that were written for a newer version, or for the other of Redis and Valkey, look
  right and don't work. Old spellings keep working in new servers; the other way round they don't, so slave-priority is
  understood by all and replica-priority from 5.0 on.
explains: []
evidence:
  - { source: "{file}:{line}", text: "{name}" }
  - { source: "{server}", text: "is older: {redis_since}, {valkey_since}" }
falsepositives:
  - "The file is meant for a different server than the one in the search path of this machine."
  - "A vendor has backported the directive to an older version."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/config/"
fix:
  - advice: |
      Start the node with a server that knows it, or use the older name of the setting. Delete the line only if you can do without it. See it with:
        sed -n {line}p {file}
tests:
  - name: a file for 7 and a server of 4
    given:
      config_file: [{ node: "h:9001", file: /c/redis.conf, cluster_enabled: 1 }]
      young_directive: [{ node: "h:9001", origin: /c/redis.conf, file: /c/redis.conf, line: 5, name: cluster-port, redis_since: 70000, valkey_since: 70200 }]
      tool: [{ machine: m, name: redis-server, path: /usr/bin/redis-server, version: 4.0.14, version_num: 40014 }]
    expect: [{ line: 5, name: cluster-port, server: /usr/bin/redis-server 4.0.14, redis_since: Redis 7.0 }]
  - name: a file for Valkey, a node of Redis
    given:
      config_file: [{ node: "h:9001", file: /c/redis.conf, cluster_enabled: 1 }]
      young_directive: [{ node: "h:9001", origin: /c/redis.conf, file: /c/redis.conf, line: 5, name: primaryauth, valkey_since: 80000 }]
      runs_from: [{ node: "h:9001", file: /c/redis.conf, origin: /c/redis.conf, read: 1 }]
      node: [{ node: "h:9001", flavour: redis, version: 8.2.3, version_num: 80203 }]
    expect: [{ name: primaryauth, redis_since: no Redis, valkey_since: Valkey 8.0 }]
  - name: new enough, one of the two servers here is, or no server is known
    given:
      config_file: [{ node: "h:9001", file: /c/1, cluster_enabled: 1 }, { node: "h:9002", file: /c/2, cluster_enabled: 1 }]
      young_directive:
        - { node: "h:9001", origin: /c/1, file: /c/1, line: 5, name: cluster-port, redis_since: 70000, valkey_since: 70200 }
        - { node: "h:9002", origin: /c/2, file: /c/2, line: 5, name: primaryauth, valkey_since: 80000 }
      tool:
        - { machine: m, name: redis-server, path: /r, version: 7.0.15, version_num: 70015 }
        - { machine: m, name: valkey-server, path: /v, version: 8.1.8, version_num: 80108 }
    expect: []
  - name: without a server there is nothing to compare with
    given:
      config_file: [{ node: "h:9001", file: /c/1, cluster_enabled: 1 }]
      young_directive: [{ node: "h:9001", origin: /c/1, file: /c/1, line: 5, name: cluster-port, redis_since: 70000, valkey_since: 70200 }]
    expect: []
