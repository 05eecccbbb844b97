title: Two nodes share one nodes.conf
severity: error
basis: observation
blocks: [start]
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
      - text: The other node needs a separate dir and a relative cluster-config-file in its config file ({origin} or
          {other_origin}). It starts there as a new, empty node, unless its own nodes.conf and data files are in that
          directory.
cases:
  volume:
    message: "{node:node} and {other:node} both use {real_path} as their cluster-config-file"
    fix:
      - advice:
          - text: If the nodes have run before, the "myself" line of {real_path} shows which node the file belongs to.
              Only that node may keep the file.
          - text: Each container needs its own volume or mounted directory for {file}. A container starts as a new,
              empty node on a volume without its nodes.conf and data files.
