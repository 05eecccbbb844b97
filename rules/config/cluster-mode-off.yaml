title: A node's config file does not enable cluster mode
severity: error
basis: observation
fix_kind: repair
blocks: [restart]
obstacles: [role_changes]
key: [node, file]
subjects: [node]
sql: |
  SELECT f.node AS node, f.file AS file, others.enabled AS enabled, 'same_cluster' AS assumption
  FROM config_file AS f
  JOIN (
    SELECT c.deployment AS deployment, SUM(c.cluster_enabled = 1) AS enabled, SUM(c.cluster_enabled = 0) AS disabled
    FROM config_file AS c GROUP BY c.deployment
  ) AS others ON others.enabled > others.disabled AND others.deployment IS f.deployment
  WHERE f.cluster_enabled = 0 AND f.readable = 1
    AND NOT EXISTS (SELECT 1 FROM config AS r WHERE r.origin = f.file AND r.name = 'replicaof' AND r.value <> '')
message: "{file} does not enable cluster mode, unlike {enabled:plural(other file)} in the same deployment"
impact: >-
  The server starts in standalone mode, so it can't join the cluster and rejects CLUSTER commands.
explain: |
  Cluster mode is set at startup, and CONFIG SET can't change it. Without cluster-enabled yes the server has no node ID,
  no nodes.conf and no bus port, and rejects CLUSTER MEET with "ERR This instance has cluster support disabled".
  redis-cli --cluster create stops at this node.
  Often the file was copied from a standalone server, the directive is in a file that is not included, or a later
  occurrence of the directive overrides it.
evidence: [{ source: "{file}", text: "cluster-enabled yes is missing" }]
falsepositives:
  - "A standalone server or cache is configured in the same directory. Specify the cluster's files with --conf."
  - "The file contains replicaof, which indicates replication without a cluster. Nothing is reported."
references: ["https://redis.io/docs/latest/operate/oss_and_stack/management/scaling/", "src/server.c"]
fix:
  - title: "enable cluster mode in the config file of the stopped node"
    risk: safe
    procedure: enable-cluster-mode
  - advice:
      - text: Check that the server has keys only in database 0, because cluster mode does not serve the others. Then
          add this line.
        config: cluster-enabled yes
      - text: Then restart the server.
        server: restart
        optional: true
