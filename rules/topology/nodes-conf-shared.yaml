title: Two nodes share one nodes.conf
severity: error
blocks: [start]
applies: ">=3.0"
key: [origin, other_origin]
subjects: [node, other]
sql: |
  SELECT a.node AS node, b.node AS other, a.origin AS origin, b.origin AS other_origin, a.file AS file,
    b.file AS other_file, a.real_path AS real_path,
    IIF(f.host <> g.host, 'volume', NULL) AS "case", 'same_directory' AS assumption
  FROM nodes_conf AS a
  JOIN nodes_conf AS b ON b.real_path = a.real_path AND b.origin > a.origin
  JOIN config_file AS f ON f.file = a.origin
  JOIN config_file AS g ON g.file = b.origin AND g.deployment IS f.deployment
    AND (g.host = f.host OR f.in_container = 1)
  -- Some deployments compute settings at startup, so each node may still get its own nodes.conf.
  WHERE f.deployment IS NULL OR MIN(f.complete, g.complete) IS NOT 0
message: "{origin} and {other_origin} both use {real_path} as their cluster-config-file"
impact: "The second node to start exits because the file is locked. If locking does not work, the two nodes overwrite
  each other's node ID."
explain: |
  Each node keeps its ID and its view of the cluster in a file of its own, cluster-config-file, in its working directory
  (dir, or by default the directory in which it is started). The server locks the file, so a second server logs "the
  cluster configuration file nodes.conf is already used by a different Redis Cluster node" and exits. A daemonized
  server without a logfile exits silently. The lock fails on some network file systems. Servers share the file if they
  are started in the same directory, have the same dir setting, or reach it through a symbolic link. Their AOF and RDB
  files then collide as well, and these are not locked.
breaks: [startup]
explains: [topology/cloned-node, persistence/persistence-files-shared]
evidence:
  - { source: "{origin}", text: "{file}" }
  - { source: "{other_origin}", text: "{other_file}" }
falsepositives:
  - "The files belong to different hosts. Set cluster-announce-ip or an address in bind, so that rcdoctor can
    distinguish them."
  - "dir is relative or not set, and the servers are started outside the directories of their config files."
references:
  - "redis/redis#8273"
  - "src/cluster.c"
fix:
  - advice:
      - text: If the nodes have run before, the "myself" line of {real_path} shows which node the file belongs to. Only
          that node may keep the file.
      - text: Stop the node that does not own the file. In its config file ({origin} or {other_origin}), set dir to a
          separate directory and use a relative path for cluster-config-file.
cases:
  volume:
    message: "{node:node} and {other:node} both use {real_path} as their cluster-config-file"
    fix:
      - advice:
          - text: If the nodes have run before, the "myself" line of {real_path} shows which node the file belongs to.
              Only that node may keep the file.
          - text: Stop the containers, then give each its own volume or mounted directory for {file}.
tests:
  - name: one data directory for two
    given:
      nodes_conf:
        - { node: "h:9001", origin: /c/9001.conf, file: /data/nodes.conf, real_path: /data/nodes.conf }
        - { node: "h:9002", origin: /c/9002.conf, file: /link/nodes.conf, real_path: /data/nodes.conf }
      config_file: [{ node: "h:9001", file: /c/9001.conf, host: h }, { node: "h:9002", file: /c/9002.conf, host: h }]
    expect: [{ node: "h:9001", other: "h:9002", real_path: /data/nodes.conf, other_file: /link/nodes.conf }]
  - name: directories of their own
    given:
      nodes_conf:
        - { node: "h:9001", origin: /c/1/redis.conf, file: /c/1/nodes.conf, real_path: /c/1/nodes.conf }
        - { node: "h:9002", origin: /c/2/redis.conf, file: /c/2/nodes.conf, real_path: /c/2/nodes.conf }
      config_file:
        - { node: "h:9001", file: /c/1/redis.conf, host: h }
        - { node: "h:9002", file: /c/2/redis.conf, host: h }
    expect: []
  - name: one path on two hosts
    given:
      nodes_conf:
        - { node: "g:7000", origin: /c/g.conf, file: /data/nodes.conf, real_path: /data/nodes.conf }
        - { node: "h:7000", origin: /c/h.conf, file: /data/nodes.conf, real_path: /data/nodes.conf }
      config_file: [{ node: "g:7000", file: /c/g.conf, host: g }, { node: "h:7000", file: /c/h.conf, host: h }]
    expect: []
  - name: one volume for two containers, and for a third of another deployment
    given:
      config_file:
        - { file: /1, host: a, in_container: 1 }
        - { file: /2, host: b, in_container: 1 }
        - { file: /3, host: c, in_container: 1, deployment: two }
      nodes_conf: [{ origin: /1, real_path: v }, { origin: /2, real_path: v }, { origin: /3, real_path: v }]
    expect: [{ case: volume, origin: /1, other_origin: /2 }]
  - name: files next to each other, and nothing says where they are started
    given:
      config_file:
        - { file: /1, host: h, folder: /, folder_assumed: 1 }
        - { file: /2, host: h, folder: /, folder_assumed: 1 }
      nodes_conf: [{ origin: /1, real_path: /n }, { origin: /2, real_path: /n }]
    expect: [{ assumption: same_directory }]
  - name: a setting is known only at startup
    given:
      config_file:
        - { file: /1, host: h, deployment: d, complete: 0 }
        - { file: /2, host: h, deployment: d, complete: 0 }
      nodes_conf: [{ origin: /1, real_path: /n }, { origin: /2, real_path: /n }]
    expect: []
